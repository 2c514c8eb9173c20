import Configuration
import Foundation
import Kernel
import Mail
import Service

/// Where letters go out, from the configuration.
struct MailSettings: Sendable {
    let relay: MailRelay
    let from: MailAddress
    /// By which letters are signed.
    let key: DomainKey?
    /// Why they go out unsigned although they should not.
    let fault: String?
    let returnAddress: ReturnAddress?
    /// The mailbox of that address.
    let returns: MailCollector?
    let pace: LetterPace?
    let quota: DailyQuota?

    static let settings: [Setting] = [
        Setting("mail.url", "smtp://host:port or smtps://host:port of the mail server; empty sends no letters", default: ""),
        Setting("mail.user", "name at the mail server; empty for none", default: ""),
        Setting("mail.password", "password at the mail server", default: "", isSecret: true),
        Setting("mail.from", "the sender of every letter: an address, or a name and an address in angle brackets", default: "zvonok@localhost"),
        Setting("mail.requireTLS", "whether a mail server without TLS is refused", .flag, default: "true"),
        Setting("mail.authority", "file with the certificate authority of the mail server", default: ""),
        Setting(
            "mail.name",
            "the full name by which we greet the mail server (EHLO); without it the host of http.publicAddress, else the domain of mail.from",
            default: ""),
        Setting("mail.dkimKey", "file with the private RSA key by which letters are signed (DKIM), PEM; empty for none", default: ""),
        Setting(
            "mail.dkimSelector", "the name before ._domainkey under which the DNS of the sender's domain has the public half", default: "zvonok"),
        Setting("mail.connections", "connections to the mail server that are kept at once", .number, default: "4"),
        Setting(
            "mail.pace", "letters a minute to the addresses of one domain at the most; 0 for as fast as the mail server takes them", .number,
            default: "0"),
        Setting("mail.dailyQuota", "letters in any 24 hours at the most, where the mail server has such a limit; 0 for none", .number, default: "0"),
        Setting("mail.signInShare", "percent of mail.dailyQuota that only invitations and other letters about access may use", .number, default: "10"),
        Setting(
            "mail.returns",
            "the address to which letters come back that cannot be delivered, each with a mark behind a plus sign: returned@school.example; empty sends them back to mail.from",
            default: ""),
        Setting(
            "mail.returnsBox",
            "pop3s://host of the mailbox with mail.returns; everything in it is read and deleted, so it is a mailbox of its own; empty reads none",
            default: ""),
        Setting("mail.returnsUser", "name at that mailbox; without it mail.returns", default: ""),
        Setting("mail.returnsPassword", "password at that mailbox", default: "", isSecret: true),
    ]

    /// Nil when no mail server is configured.
    init?(_ configuration: ConfigReader) {
        func text(_ key: ConfigKey, isSecret: Bool = false) -> String? {
            configuration.string(forKey: key, isSecret: isSecret).flatMap { $0.isEmpty ? nil : $0 }
        }
        guard let url = text("mail.url") else { return nil }
        from = MailAddress(written: text("mail.from") ?? "zvonok@localhost", name: "Звонок")
        let returning = text("mail.returns")
        returnAddress = returning.flatMap(ReturnAddress.init)
        let (requiresTLS, authority) = (configuration.bool(forKey: "mail.requireTLS", default: true), text("mail.authority"))
        returns = text("mail.returnsBox").map {
            MailCollector(
                url: $0, user: text("mail.returnsUser") ?? returning ?? "", password: text("mail.returnsPassword", isSecret: true) ?? "",
                requiresTLS: requiresTLS, authorityFile: authority)
        }
        let perMinute = configuration.int(forKey: "mail.pace", default: 0)
        pace = perMinute > 0 ? LetterPace(perMinute: perMinute) : nil
        let perDay = configuration.int(forKey: "mail.dailyQuota", default: 0)
        quota = perDay > 0 ? DailyQuota(letters: perDay, signInShare: configuration.int(forKey: "mail.signInShare", default: 10)) : nil
        let host = text("http.publicAddress").flatMap { URLComponents(string: $0)?.encodedHost }
        relay = MailRelay(
            url: url, user: text("mail.user"), password: text("mail.password", isSecret: true),
            requiresTLS: requiresTLS, authorityFile: authority,
            connections: min(64, configuration.int(forKey: "mail.connections", default: 4)),
            ownName: text("mail.name") ?? [host, from.domain].compactMap(\.self).first(where: Self.isFull))
        guard let file = text("mail.dkimKey") else {
            (key, fault) = (nil, nil)
            return
        }
        do {
            key = try DomainKey(pem: String(contentsOfFile: file, encoding: .utf8), selector: text("mail.dkimSelector") ?? "zvonok")
            fault = nil
        } catch {
            (key, fault) = (nil, "letters go out unsigned, for mail.dkimKey cannot be used: \(FileUnreadable(file, after: error))")
        }
    }

    /// Whether a name is one that mail servers take in a greeting: letters and digits with a dot between, and no address in numbers.
    static func isFull(_ name: String) -> Bool {
        let labels = name.split(separator: ".", omittingEmptySubsequences: false)
        return labels.count > 1 && labels.allSatisfy { !$0.isEmpty && $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") } }
            && labels.last.map { !$0.allSatisfy(\.isNumber) } == true
    }
}
