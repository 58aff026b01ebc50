// Every user of the report types also needs JSON.
@_exported public import JSON
