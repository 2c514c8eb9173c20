import Crypto
public import Foundation
public import Kernel

/// A row's place in the order of its list: a moment, day or number, and then one or two identifiers. The next page begins after it.
///
/// A client can forge a cursor, so use one only to skip rows that the request may read anyway.
public struct APICursor: Sendable, Hashable {
    private static let zero: UUID = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))
    private static let valueBytes: Int = 40
    private static let checksumBytes: Int = 8

    public let number: Int64
    public let id: UUID
    /// All zeros in a cursor that was made without it.
    public let otherID: UUID

    public init(number: Int64, id: UUID, otherID: UUID? = nil) {
        self.number = number
        self.id = id
        self.otherID = otherID ?? Self.zero
    }

    public init(id: UUID, otherID: UUID? = nil) { self.init(number: 0, id: id, otherID: otherID) }

    /// Keeps the moment to the microsecond, as the database does.
    public init(moment: Date, id: UUID, otherID: UUID? = nil) {
        self.init(number: Int64((moment.timeIntervalSinceReferenceDate * 1_000_000).rounded()), id: id, otherID: otherID)
    }

    public init(day: Day, id: UUID, otherID: UUID? = nil) { self.init(number: Int64(day.daysSince1970), id: id, otherID: otherID) }

    public var moment: Date { Date(timeIntervalSinceReferenceDate: Double(number) / 1_000_000) }

    public var day: Day {
        Day(daysSince1970: min(max(Int(number), Day.range.lowerBound.daysSince1970), Day.range.upperBound.daysSince1970))
    }

    /// Reads what ``text(in:)`` has written for the same list; nil for anything else.
    init?(_ text: String, in list: String) {
        guard let data: Data = Data(base64URL: text), data.count == Self.valueBytes + Self.checksumBytes else { return nil }
        self = data.withUnsafeBytes { (bytes: UnsafeRawBufferPointer) -> APICursor in
            APICursor(
                number: Int64(bigEndian: bytes.loadUnaligned(as: Int64.self)),
                id: UUID(uuid: bytes.loadUnaligned(fromByteOffset: 8, as: uuid_t.self)),
                otherID: UUID(uuid: bytes.loadUnaligned(fromByteOffset: 24, as: uuid_t.self)))
        }
        guard self.text(in: list) == text else { return nil }
    }

    /// Returns the cursor as a client gets it.
    ///
    /// - Parameter list: the list's path and filters. A checksum ties the cursor to them, because in another list it would skip rows.
    func text(in list: String) -> String {
        var data: Data = withUnsafeBytes(of: number.bigEndian) { Data($0) }
        for part in [id, otherID] { withUnsafeBytes(of: part.uuid) { data.append(contentsOf: $0) } }
        data.append(contentsOf: Array(SHA256.hash(data: data + Data(list.utf8))).prefix(Self.checksumBytes))
        return data.base64URL
    }
}
