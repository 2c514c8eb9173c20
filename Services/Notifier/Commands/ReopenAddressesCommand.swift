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
    @OptionGroup var school: SchoolOption
    @Option(help: "Only addresses of this domain: mail.ru.") var domain: String?

    func run() async throws {
        let school = school
        let domain = domain
        let count = try await withParts(of: NotifierService.self, options) { parts in
            let id: UUID = try await school.chosen(in: parts.database)
            return try await parts.database.transaction { try Self.reopen(at: id, domain: domain, now: Date(), in: $0) }
        }
        print("\(count) addresses reopened")
    }

    static func reopen(at school: UUID, domain: String?, now: Date, in tx: borrowing Transaction) throws -> Int {
        let people = try LetterFatesPage.people(at: [school], on: Directory.zone(of: school, in: tx).day(of: now), in: tx)
        return try ReturnedAddresses.reopen(people, at: [school], domain: domain, in: tx)
    }
}
