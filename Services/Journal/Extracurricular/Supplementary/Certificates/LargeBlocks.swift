import CArgon2

/// The allocator's setting for blocks of a megabyte and more. It comes with the C module that hashes code words.
package enum LargeBlocks {
    /// From now on, the whole process returns such blocks to the system when they are freed.
    package static func returnWhenFreed() { zvonok_give_large_blocks_back() }
}
