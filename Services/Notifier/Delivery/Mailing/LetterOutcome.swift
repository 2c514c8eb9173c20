import Mail

/// How one attempt to send a letter ended.
enum LetterOutcome: Sendable, Equatable {
    case sent
    /// A permanent refusal by the server; ``RelayRefusals`` decides whether to trust it.
    case refused(String)
    /// A refusal that may be lifted; the e-mail is retried after a long pause.
    case held(String, isAboutUs: Bool = true)
    /// A temporary failure or an unknown result; the e-mail is retried under the same Message-ID.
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

    /// Whether a temporary failure lies with the relay or its settings, so that other e-mails would fail too.
    var isAboutUs: Bool {
        if case .later(_, true, _) = self { true } else { false }
    }

    /// The text of a 5xx reply, which may concern this e-mail alone or all of them; nil for other outcomes.
    var refusal: String? {
        switch self {
        case .refused(let reason), .held(let reason, _): reason
        case .sent, .later: nil
        }
    }

    /// Whether the server reports a sending limit, which is trusted without a second refusal.
    var isOverLimit: Bool { refusal.map { MailDiagnosis($0) == .limit } ?? false }
}

/// An e-mail with the outcome of its delivery attempt.
struct TriedLetter: Sendable {
    let letter: QueuedLetter
    let outcome: LetterOutcome

    /// The bounce that a permanent refusal amounts to; nil for every other outcome.
    var returned: ReturnedAddresses.Returned? {
        guard case .refused(let reason) = outcome else { return nil }
        return ReturnedAddresses.Returned(
            personID: letter.personID, address: letter.email, diagnosis: MailDiagnosis(reason), reason: reason)
    }
}
