/// Something that a parent should do today, above everything else on his home page.
struct WaitsForReader: Encodable, Sendable, Equatable {
    struct Child: Encodable, Sendable, Equatable {
        let name: String
        let accent: String
    }

    var text: String
    let action: String
    var address: String
    /// `text` in parts for a narrow row: whom it concerns, a few words, and the rest in small letters.
    var child: Child?
    var headline: String?
    var detail: String?
    var isDueToday: Bool = false
}
