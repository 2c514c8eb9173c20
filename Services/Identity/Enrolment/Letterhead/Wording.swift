import Web

/// A school's letterhead and the standing sentences of its papers. An empty sentence means the usual one.
struct Wording: Sendable, Equatable {
    /// The raw value is the key in the stored JSON and the name of the form's field.
    enum Part: String, CaseIterable, Sendable {
        case authority, name, details, place
        case preamble, admission, leaving, move, control
        case certificate
    }

    /// The texts by the raw values of their parts.
    var texts: [String: String] = [:]

    func text(_ part: Part, _ visit: Visit) -> String {
        if let own = texts[part.rawValue], !own.isEmpty { return own }
        switch part {
        case .authority, .name, .details, .place: return ""
        case .preamble:
            return visit.tr("In accordance with Federal Law 273-FZ «On Education» and the school's charter")
        case .admission, .leaving, .move: return visit.tr("the application of the parents (legal representatives)")
        case .control: return visit.tr("I shall supervise the execution of this order myself.")
        case .certificate: return visit.tr("This certificate is issued to be presented wherever it is required.")
        }
    }
}
