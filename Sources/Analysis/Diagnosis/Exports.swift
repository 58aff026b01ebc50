// What a diagnosis is made of are types of Timeline.
@_exported public import Timeline
