// Its checks take and return these types.
@_exported public import ClusterFacts
