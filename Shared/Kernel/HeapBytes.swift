/// What the runtime and the allocator add to each buffer.
private let bufferOverhead: Int = 48

extension String {
    /// An estimate of the memory that the text takes on the heap. Up to 15 bytes are stored inline.
    public var heapBytes: Int { utf8.count > 15 ? bufferOverhead + utf8.count : 0 }
}

extension Array {
    /// An estimate of the memory of the array's buffer, without what its elements point to.
    public var heapBytes: Int { capacity == 0 ? 0 : bufferOverhead + capacity * MemoryLayout<Element>.stride }

    /// Returns ``heapBytes`` with what each element points to.
    public func heapBytes(with each: (Element) -> Int) -> Int { reduce(heapBytes) { $0 + each($1) } }
}

extension Dictionary {
    /// An estimate of the memory of the dictionary's table, without what its keys and values point to.
    public var heapBytes: Int { capacity == 0 ? 0 : 2 * bufferOverhead + capacity * MemoryLayout<Element>.stride * 4 / 3 }

    /// Returns ``heapBytes`` with what each value points to.
    public func heapBytes(with each: (Value) -> Int) -> Int { values.reduce(heapBytes) { $0 + each($1) } }
}
