// Every user of events and reports needs these, too.
@_exported public import JSON
@_exported public import Vocabulary
