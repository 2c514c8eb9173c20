import Foundation

/// The number by which mail servers say what became of a letter (RFC 3463): `5.1.1` is a mailbox that does not exist.
public struct DeliveryStatus: Sendable, Equatable {
    /// 2 for success, 4 for a failure that may pass, 5 for one that will not.
    public let kind: Int
    public let subject: Int
    public let detail: Int

    /// Parses the first status code in a text; the numbers of an IP address are not taken for one.
    public init?(in text: String) {
        for word in text.split(whereSeparator: { !$0.isASCII || !($0.isNumber || $0.isLetter || $0 == ".") }) {
            let parts = word.split(separator: ".")
            let numbers = parts.compactMap { $0.count <= 3 ? Int($0) : nil }
            guard parts.count == 3, numbers.count == 3, [2, 4, 5].contains(numbers[0]) else { continue }
            (kind, subject, detail) = (numbers[0], numbers[1], numbers[2])
            return
        }
        return nil
    }
}

/// Why a mail server did not take or deliver a letter, read from its answer or from a bounce.
///
/// Words go before the status, for servers misuse it: Yandex says `5.7.1` both of spam and of a mailbox that does not exist, and Exim
/// reports `5.0.0` for everything. What is said against the sender goes before what is said against the recipient.
public enum MailDiagnosis: String, Sendable {
    /// There is no such mailbox, or it takes nothing any more.
    case noMailbox
    /// The mailbox is full, or its server cannot be found or reached: perhaps for a day.
    case troubledMailbox
    /// This letter is too large or malformed; another one may well arrive.
    case content
    /// The sender has exceeded a sending limit.
    case limit
    /// The sender or his letters are taken for spam.
    case spam
    /// The sender's login, address, name or DNS records are not accepted.
    case sender
    /// Nothing in the answer says why.
    case unknown

    /// - Parameters:
    ///   - answer: the server's words, with their code.
    ///   - reported: the status that a bounce gives beside them; it counts where the words have none that tells.
    public init(_ answer: String, reported: DeliveryStatus? = nil) {
        let words = Self.words(of: answer)
        let statuses = [DeliveryStatus(in: answer), reported].compactMap(\.self)
        let byStatus = statuses.lazy.compactMap(Self.init(status:)).first
        let byWords = Self.first(of: Self.phrases, in: words)
        switch (byWords, byStatus) {
        case (.noMailbox, .limit), (.noMailbox, .sender), (.troubledMailbox, .limit), (.troubledMailbox, .sender):
            self = byStatus ?? .unknown
        // What may pass is no proof that a mailbox is gone.
        case (.noMailbox, _) where answer.hasPrefix("4") || statuses.first?.kind == 4: self = .troubledMailbox
        default: self = byWords ?? byStatus ?? Self.first(of: Self.hints, in: words) ?? .unknown
        }
    }

    /// Diagnoses by a status code, including those of RFC 4954, 7293, 7372 and 7505; nil for a too general code.
    private init?(status: DeliveryStatus) {
        switch (status.subject, status.detail) {
        case (1, 7), (1, 8): self = .sender
        case (1, 1), (1, 3), (1, 6), (1, 10), (2, 1), (7, 17), (7, 18): self = status.kind == 5 ? .noMailbox : .troubledMailbox
        case (2, 3), (3, 4), (6, _): self = .content
        case (4, 5), (7, 28): self = .limit
        case (1, 2), (1, 4), (2, 2), (2, 4), (4, 1...4), (4, 6), (4, 7), (7, 2), (7, 13): self = .troubledMailbox
        case (7, 0), (7, 1): return nil
        case (7, _): self = .sender
        default: return nil
        }
    }

    /// Returns an answer's words in lower case, each between single spaces.
    ///
    /// Addresses, hosts and links are left out: they may hold any word.
    private static func words(of answer: String) -> String {
        let kept = answer.lowercased().split { $0.isWhitespace || "<>()[]:;,".contains($0) }.filter { word in
            let isName = word.contains("@") || word.contains("/") || word.split(separator: ".").count > 1 && !word.contains("..")
            return !isName || ["spamhaus", "spamcop", "dnsbl", "exception"].contains(where: word.contains)
        }
        // The codes that begin each line of a long answer stand in the middle of its sentences.
        return " " + kept.flatMap { $0.split { !$0.isLetter && $0 != "'" } }.joined(separator: " ") + " "
    }

    private typealias Phrases = [(diagnosis: MailDiagnosis, phrases: [String])]

    /// Returns the first diagnosis with a phrase in `words`. A phrase matches inside a word unless a space bounds it.
    private static func first(of table: Phrases, in words: String) -> MailDiagnosis? {
        table.first { $0.phrases.contains(where: words.contains) }?.diagnosis
    }

    private static let phrases: Phrases = [
        (
            .limit,
            [
                "sending limit", "sending quota", "relay limit", "relay quota", "daily limit", "daily quota", "message quota", "hourly",
                "rate limit", "ratelimit", "submissionquota", "too many messages", "too many mails", "too many emails",
                "too many connections",
                "too much mail", "per hour", "this hour", "per day", "throttl", "unusual rate", "sender quota", "лимит отправки",
            ]
        ),
        (
            .spam,
            [
                "spam", "unsolicited", "blacklist", "black list", "blocklist", "block list", "blocked using", "dnsbl", " rbl ",
                " is listed ", " listed at ", "blocked by", "reputation", "banned", "bulk mail", "junk mail", "спам",
            ]
        ),
        (
            .sender,
            [
                "reverse dns", "reverse hostname", "reverse lookup", " rdns ", " ptr ", " spf ", " dkim ", " dmarc ", "sender address",
                "sender verif", "verify sender", "sender domain", "sender rejected", "sender denied", "domain of sender", "sender unknown",
                "unknown sender", "invalid sender", "after mail from", "to mail from", "client host", "your ip ", "helo command", " ehlo ",
                "authenticat", "not verified", "relay access", "relaying", "relay not", "to relay", "allowed hosts", "rcpthosts",
                "ip name lookup",
            ]
        ),
        (
            .troubledMailbox,
            [
                "mailbox full", "mailbox is full", "folder is full", "over quota", "overquota", "quota exceed", "exceeded storage",
                "mailbox size", "out of storage", "disk quota", "insufficient storage", "account is full", "переполнен", "host unknown",
                "unknown host", "host not found", "domain not found", "domain name not found", "no such domain", "unrouteable",
                "retry time", "timed out", "connection refused", "mail loop", "routing loop", "on the target address",
                "receiving mail at a rate", "is frozen", "no smtp service",
            ]
        ),
        (
            .noMailbox,
            [
                "no such user", "no such mailbox", "no such recipient", "no such address", "no such account", "no such local user",
                "user unknown", "unknown user", "unknown recipient", "recipient unknown", "unknown or illegal", "address unknown",
                "unknown local", "user not found", "mailbox not found", "recipient not found", "recipientnotfound", "invalid mailbox",
                "invalid recipient", "no mailbox", "user does not exist", "user doesn't exist", "mailbox does not exist",
                "account does not exist", "address does not exist", "recipient does not exist", "reach does not exist",
                "user doesn't have a", "account is disabled", "account has been disabled", "mailbox is disabled", "mailbox disabled",
                "user not exist", "user is terminated", "ящик не существует", "пользователь не найден", "нет такого",
            ]
        ),
        (.content, ["too large", "too big", "message size", "size limit", "virus", "message was blocked", "attachment"]),
    ]

    /// Words that count only where neither a phrase nor the status tells more.
    private static let hints: Phrases = [
        (.sender, [" relay", "not authori", "sender", " helo ", " log in "]), (.troubledMailbox, ["mailbox unavailable"]),
    ]
}
