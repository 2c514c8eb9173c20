/// Why a letter is not known to be delivered; the case says what to do.
public enum MailFailure: Error, Sendable, Equatable, CustomStringConvertible {
    /// The server refuses this letter to this address (5xx). ``MailDiagnosis`` says whether it gave a reason that will hold.
    case refused(code: Int, text: String)
    /// The server accepts no letters from us (5xx), whatever their content: they wait until the operator has fixed it.
    case unwelcome(code: Int, text: String)
    /// The server says that we send spam or too much (5xx). That passes, and asking again soon prolongs it.
    case blocked(code: Int, text: String)
    /// Not now (4xx): repeat later.
    case later(code: Int, text: String)
    /// The server could not be reached or is not who it should be; nothing was sent.
    case unreachable(String)
    /// The connection broke after the letter had been handed over and before the answer: it may have arrived. Only a
    /// repeat under the same `Message-ID` is right.
    case unknown(String)

    public var description: String {
        switch self {
        case .refused(_, let text): "the mail server refused the letter: \(text)"
        case .unwelcome(_, let text): "the mail server takes no letters from here: \(text)"
        case .blocked(_, let text): "the mail server has blocked our letters: \(text)"
        case .later(_, let text): "the mail server wants it later: \(text)"
        case .unreachable(let text): "the mail server cannot be reached: \(text)"
        case .unknown(let text): "the mail server's answer did not arrive: \(text)"
        }
    }

    /// Whether the fault lies between us and the server, so that another letter would fare no better.
    public var isAboutUs: Bool {
        switch self {
        case .unwelcome, .blocked, .unreachable: true
        case .refused, .later, .unknown: false
        }
    }
}

/// A permanent refusal (5xx), with the SMTP step that it answered.
///
/// Only a refusal of the recipient or the content may end a letter. The step alone does not identify these: servers
/// like Postfix delay objections to our name, address or password until the recipient is named. ``MailDiagnosis``
/// decides most cases. In doubt the fault counts as ours: a waiting letter is retried, a dropped one is lost.
struct MailRefusal: Equatable {
    enum Step: Equatable {
        /// The session's start: greeting, `EHLO`, TLS and authentication.
        case door
        case sender, recipient, content
    }

    let step: Step
    let code: Int
    let text: String

    var failure: MailFailure {
        if [.limit, .spam].contains(MailDiagnosis(text)) { return .blocked(code: code, text: text) }
        return isAboutLetter ? .refused(code: code, text: text) : .unwelcome(code: code, text: text)
    }

    var isAboutLetter: Bool {
        let diagnosis = MailDiagnosis(text)
        switch (step, diagnosis) {
        case (.door, _), (_, .limit), (_, .spam), (_, .sender): return false
        // What is said of an address here is said of ours.
        case (.sender, _): return diagnosis == .content || diagnosis == .unknown && code == 552
        case (_, .noMailbox), (_, .troubledMailbox), (_, .content): return true
        case (_, .unknown): break
        }
        let status = DeliveryStatus(in: text)
        // The relay's own system; our commands, their sequence, authentication and encryption.
        if let status, status.subject == 3 || status.subject == 5 && status.detail > 0 { return false }
        if (500...504).contains(code) || (530...538).contains(code) { return false }
        return step == .content || (550...553).contains(code) && status?.subject != 7
    }
}
