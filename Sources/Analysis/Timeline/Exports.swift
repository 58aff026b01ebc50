// The options and the events of an analysis are types of Clocks.
@_exported public import Clocks
// So is the end of the tracks one of State.
@_exported public import State
