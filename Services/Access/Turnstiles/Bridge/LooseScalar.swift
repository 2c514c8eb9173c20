/// A whole number or a short text, each of which firmware may write as the other.
struct LooseScalar: Decodable, Sendable {
    /// The value as text; nil unless it is a whole number or a short printable string.
    let text: String?

    private static let mostBytes = 64

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = (try? container.decode(String.self)) ?? (try? container.decode(Int64.self)).map(String.init)
        self.text = text.flatMap { $0.utf8.count <= Self.mostBytes && $0.utf8.allSatisfy { $0 >= 32 } ? $0 : nil }
    }

    var number: Int64? { text.flatMap { Int64($0) } }
}
