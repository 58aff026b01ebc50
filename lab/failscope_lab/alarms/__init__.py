"""`lab/lab alarms`: whether a watcher is silent in everyday noise, and alerts once for each lasting trouble."""
