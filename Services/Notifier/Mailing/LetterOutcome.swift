import Mail

/// How one attempt to send a letter ended.
enum LetterOutcome: Sendable, Equatable {
    case sent
    /// The server refuses it for good; ``RelayRefusals`` decides whether that is believed.
    case refused(String)
    /// The server refuses it, and that may pass: again after a long pause.
    case held(String, isAboutUs: Bool = true)
    /// Not known to have arrived: later again, under the same Message-ID.
    case later(String, isAboutUs: Bool = false, mayHaveArrived: Bool = false)

    init(_ failure: MailFailure) {
        let reason = "\(failure)"
        switch failure {
        case .refused: self = .refused(reason)
        case .blocked: self = .held(reason)
        case .unwelcome, .unreachable: self = .later(reason, isAboutUs: true)
        case .later: self = .later(reason, isAboutUs: MailDiagnosis(reason) == .limit)
        case .unknown: self = .later(reason, mayHaveArrived: true)
        }
    }

    /// The fault is the relay's or its settings': another letter would fare no better.
    var isAboutUs: Bool {
        if case .later(_, true, _) = self { true } else { false }
    }

    /// The words of a 5xx that may be about this letter alone, or about all.
    var refusal: String? {
        switch self {
        case .refused(let reason), .held(let reason, _): reason
        case .sent, .later: nil
        }
    }

    /// The server says that we have sent too much: that needs no second letter to be believed.
    var isOverLimit: Bool { refusal.map { MailDiagnosis($0) == .limit } ?? false }
}

/// A letter with the end of its attempt.
struct TriedLetter: Sendable {
    let letter: QueuedLetter
    let outcome: LetterOutcome

    /// What a refusal says of the address; nil for every other end.
    var returned: ReturnedAddresses.Returned? {
        guard case .refused(let reason) = outcome else { return nil }
        return ReturnedAddresses.Returned(
            personID: letter.personID, address: letter.email, diagnosis: MailDiagnosis(reason), reason: reason)
    }
}
