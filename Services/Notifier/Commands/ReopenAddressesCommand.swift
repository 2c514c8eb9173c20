import ArgumentParser
import Directory
import Foundation
import Kernel
import Postgres
import Service

/// `notifier reopen-addresses`: lets letters go again to the stopped addresses of one school.
struct ReopenAddressesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reopen-addresses", abstract: "Let letters go again to the stopped addresses of a school's families and staff.",
        discussion: "An address that does not exist is stopped again by its next bounce.")

    @OptionGroup var options: ServiceOptions
    @Option(help: "The school's name; not needed where there is one.") var school: String?
    @Option(help: "Only addresses of this domain: mail.ru.") var domain: String?

    func run() async throws {
        let school = school
        let domain = domain
        let count = try await withParts(of: NotifierService.self, options) { parts in
            try await parts.database.transaction { try Self.reopen(at: school, domain: domain, now: Date(), in: $0) }
        }
        print("\(count) addresses reopened")
    }

    static func reopen(at name: String?, domain: String?, now: Date, in tx: borrowing Transaction) throws -> Int {
        let all = try Directory.schools(in: tx)
        guard let school = try name.map({ try Directory.school(named: $0, in: tx) }) ?? (all.count == 1 ? all.first : nil) else {
            throw ValidationError("--school must name one of: \(all.map(\.name).joined(separator: "; "))")
        }
        let people = try LetterFatesPage.people(at: [school.id], on: school.zone.day(of: now), in: tx)
        return try ReturnedAddresses.reopen(people, at: [school.id], domain: domain, in: tx)
    }
}
