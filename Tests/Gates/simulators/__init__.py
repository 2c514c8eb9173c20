"""Gates of five kinds, written from their protocols and not from our bridge."""
