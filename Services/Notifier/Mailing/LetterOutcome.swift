import Mail

/// How one attempt to send a letter ended.
enum LetterOutcome: Sendable, Equatable {
    case sent
    /// The server will never take it.
    case refused(String)
    /// Not known to have arrived: later again, under the same Message-ID.
    case later(String, isAboutUs: Bool = false, mayHaveArrived: Bool = false)

    init(_ failure: MailFailure) {
        let reason = "\(failure)"
        switch failure {
        case .refused: self = .refused(reason)
        case .unwelcome, .blocked, .unreachable, .later: self = .later(reason, isAboutUs: failure.isAboutUs)
        case .unknown: self = .later(reason, mayHaveArrived: true)
        }
    }

    /// The fault is the relay's or its settings': another letter would fare no better.
    var isAboutUs: Bool {
        if case .later(_, true, _) = self { true } else { false }
    }
}

/// A letter with the end of its attempt.
struct TriedLetter: Sendable {
    let letter: QueuedLetter
    let outcome: LetterOutcome

    /// What a refusal says of the address; nil for every other end.
    var returned: ReturnedAddresses.Returned? {
        guard case .refused(let reason) = outcome else { return nil }
        return ReturnedAddresses.Returned(
            personID: letter.personID, address: letter.email, status: DeliveryStatus(in: reason), reason: reason)
    }
}
