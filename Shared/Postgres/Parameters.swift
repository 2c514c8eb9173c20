/// The values of a statement in the form that libpq wants them: pointers into one buffer.
struct Parameters {
    private var bytes: [UInt8] = []
    private var ends: [Int] = []
    private var isNull: [Bool] = []
    private var lengths: [Int32] = []
    private var formats: [Int32] = []
    private var pointers: [UnsafePointer<CChar>?] = []

    /// Bytes of all values.
    var size: Int { bytes.count }

    /// What a statement with these values is remembered by.
    func question(to statement: String) -> RememberedAnswers.Question {
        RememberedAnswers.Question(statement: statement, bytes: bytes, ends: ends, isNull: isNull)
    }

    mutating func fill(_ values: [any Bindable]) {
        bytes.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        isNull.removeAll(keepingCapacity: true)
        for value in values {
            isNull.append(!value.encode(into: &bytes))
            ends.append(bytes.count)
        }
        // An empty value needs an address too: null would mean null.
        bytes.append(0)
    }

    mutating func withPointers<T>(
        _ body: (Int32, UnsafePointer<UnsafePointer<CChar>?>?, UnsafePointer<Int32>?, UnsafePointer<Int32>?) -> T
    ) -> T {
        lengths.removeAll(keepingCapacity: true)
        pointers.removeAll(keepingCapacity: true)
        while formats.count < ends.count { formats.append(1) }
        return bytes.withUnsafeBytes { buffer in
            var start = 0
            for (index, end) in ends.enumerated() {
                lengths.append(Int32(end - start))
                // The buffer holds at least one byte, so it has an address.
                let address = buffer.baseAddress! + start
                pointers.append(isNull[index] ? nil : address.assumingMemoryBound(to: CChar.self))
                start = end
            }
            return body(Int32(ends.count), pointers, lengths, formats)
        }
    }
}
