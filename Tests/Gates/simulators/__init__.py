"""Gates of six kinds, written from their protocols and not from our bridge."""
