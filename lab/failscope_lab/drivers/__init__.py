"""Records how real database drivers and pools word their failures."""
