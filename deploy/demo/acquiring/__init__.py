"""The parts of the acquirer's emulator, which acquirer.py starts."""
