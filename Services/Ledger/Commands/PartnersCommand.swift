import ArgumentParser
import Events
import Foundation
import Kernel
import Postgres
import Service
import Web

/// `ledger partners`: who may bring money by terminal or bank (AC-03).
struct PartnersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "partners", abstract: "Say who may bring money: payment terminals and banks.",
        subcommands: [AddPartnerCommand.self, ChangePartnerCommand.self, ListPartnersCommand.self, RevokePartnerCommand.self])
}

/// `ledger partners add`: brings a partner in and prints the password that it is to use, which nobody can read again.
struct AddPartnerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Bring a partner in, or give the one of this name a new password and new settings.",
        discussion: "Prints its address, user and a new password; the password is kept only as a hash.")

    @Argument(help: "A short name of small Latin letters, digits and hyphens, as in the address: sber.") var name: String
    @Option(help: "As the statement names it: «Сбербанк Онлайн».") var title: String
    @Option(help: "How it speaks: \(Partner.Dialect.allCases.map(\.rawValue).joined(separator: ", ")).") var dialect: String
    @Option(help: "What the statement calls the way: terminal or bankRegister.") var method = "terminal"
    @Option(name: .customLong("from"), help: "A network it asks from, as 79.142.16.0/20; may be given several times.")
    var addresses: [String]
    @Option(help: "The least that one payment may bring, in roubles.") var least = "1"
    @Option(help: "The most that one payment may bring, in roubles.") var most = "15000"
    @Flag(help: "Whether whoever pays is shown what is on the account.") var tellsBalance = false
    @Option(help: "Time zone of the dates it writes.") var timeZone = "Europe/Moscow"
    @Option(
        name: .customLong("code"),
        help: "A result code that its contract numbers otherwise, as accountNotFound=23; may be given several times.")
    var codes: [String] = []
    @Flag(help: "Whether it may take a payment back that nobody has spent.") var cancels = false
    @Flag(help: "It signs its requests (parameter hash) instead of giving user and password; the secret is printed.") var signs = false
    @OptionGroup var options: ServiceOptions

    /// What was typed, as a partner; or what is wrong with it.
    func partner(password: String) throws -> Partner {
        guard name.wholeMatch(of: /[a-z0-9][a-z0-9-]{0,38}/) != nil else {
            throw ValidationError("«\(name)» is no short name of small Latin letters, digits and hyphens.")
        }
        guard let dialect = Partner.Dialect(rawValue: dialect) else { throw ValidationError("no dialect is called «\(dialect)».") }
        guard let method = TopUpMethod(rawValue: method), method == .terminal || method == .bankRegister else {
            throw ValidationError("the method is terminal or bankRegister.")
        }
        try addresses.checkNetworks()
        guard let least = Money(least), let most = Money(most), least > .zero, most >= least else {
            throw ValidationError("--least and --most are sums in roubles, the first above zero and not above the second.")
        }
        guard let zone = SchoolZone(timeZone) else { throw ValidationError("«\(timeZone)» is no time zone.") }
        return Partner(
            id: .v7(), name: name, title: title, dialect: dialect, method: method, addresses: addresses, userName: name,
            passwordHash: Partner.hash(password), tellsBalance: tellsBalance, least: least, most: most, zone: zone,
            codes: try codes.asPartnerCodes(), isRevoked: false, mayCancel: cancels, signingSecret: signs ? password : nil)
    }

    func run() async throws {
        let password = Partner.newPassword()
        let partner = try partner(password: password)
        let address = try await withParts(of: LedgerService.self, options) { parts in
            try await parts.database.transaction { try $0.keep(partner, at: Date()) }
            return parts.publicAddress + Routes.address("/ledger/partners/{partner}", name)
        }
        print("address  \(address)" + (signs ? "\nsecret   \(password)" : "\nuser     \(partner.userName)\npassword \(password)"))
    }
}

/// `ledger partners change`: what the contract says anew, while the partner goes on with the password it has.
struct ChangePartnerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "change", abstract: "Change the networks or result codes of a partner, who keeps the password.")

    @Argument(help: "Its short name.") var name: String
    @Option(name: .customLong("from"), help: "A network it asks from, in place of all that were given; may be given several times.")
    var addresses: [String] = []
    @Option(
        name: .customLong("code"),
        help: "A result code that its contract numbers otherwise, in place of all that were given; may be given several times.")
    var codes: [String] = []
    @Flag(help: "All result codes are those of its dialect.") var usualCodes = false
    @OptionGroup var options: ServiceOptions

    func validate() throws {
        try addresses.checkNetworks()
        _ = try codes.asPartnerCodes()
        guard !addresses.isEmpty || !codes.isEmpty || usualCodes else { throw ValidationError("say what changes: --from, --code or --usual-codes.") }
        guard codes.isEmpty || !usualCodes else { throw ValidationError("--code and --usual-codes exclude each other.") }
    }

    func run() async throws {
        let codes = codes.isEmpty && !usualCodes ? nil : try codes.asPartnerCodes()
        let changed = try await withParts(of: LedgerService.self, options) { parts in
            try await parts.database.transaction {
                try $0.changePartner(named: name, addresses: addresses.isEmpty ? nil : addresses, codes: codes)
            }
        }
        guard let changed else { throw ValidationError("no partner who may ask is called «\(name)».") }
        print(changed.line)
    }
}

extension [String] {
    /// These as result codes, or what is wrong with them.
    fileprivate func asPartnerCodes() throws -> [String: Int] {
        do {
            return try PartnerCodes.read(self)
        } catch {
            throw ValidationError("«\(error.text)» is not NAME=NUMBER with a name out of \(PartnerCodes.names.joined(separator: ", ")).")
        }
    }

    fileprivate func checkNetworks() throws {
        for address in self where AddressRange(address) == nil { throw ValidationError("«\(address)» is no network.") }
    }
}

extension Partner {
    /// All that is known of it but its password.
    fileprivate var line: String {
        [
            name, isRevoked ? "revoked" : dialect.rawValue, "«\(title)»", "from \(addresses.joined(separator: ", "))", "\(least)–\(most)",
            tellsBalance ? "tells the balance" : "tells no balance", mayCancel ? "may cancel" : "may not cancel",
            signingSecret == nil ? "user and password" : "signs", codesText,
        ].compactMap(\.self).joined(separator: "  ")
    }
}

/// `ledger partners list`: everybody who may ask or might once, without passwords.
struct ListPartnersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "list", abstract: "Say who may bring money, and how.")

    @OptionGroup var options: ServiceOptions

    func run() async throws {
        let partners = try await withParts(of: LedgerService.self, options) { parts in
            try await parts.database.read { try $0.partners() }
        }
        for partner in partners { print(partner.line) }
    }
}

/// `ledger partners revoke`: nothing more is taken from it; what it brought stays.
struct RevokePartnerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "revoke", abstract: "Take nothing more from a partner.")

    @Argument(help: "Its short name.") var name: String
    @OptionGroup var options: ServiceOptions

    func run() async throws {
        let isDone = try await withParts(of: LedgerService.self, options) { parts in
            try await parts.database.transaction { try $0.revokePartner(named: name, at: Date()) }
        }
        guard isDone else { throw ValidationError("no partner who may ask is called «\(name)».") }
        print("\(name) may ask no more.")
    }
}
