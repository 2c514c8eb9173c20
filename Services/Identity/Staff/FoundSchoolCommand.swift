import ArgumentParser
import Events
import Foundation
import Kernel
import Postgres
import Service
import Web

/// `identity found-school --name "Школа № 5" --curator "Савина Инна Петровна"`
struct FoundSchoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "found-school",
        abstract: "Make a school and its first curator, and print his invitation.",
        discussion: """
            Everything else is done in the browser: the curator registers with the code and loads the school's lists. He also runs the \
            system there until he gives that role to somebody else. Repeating the command prints a new invitation as long as he has not \
            registered.
            """)

    @OptionGroup var options: ServiceOptions
    @Option(help: "The school's name, as families read it.") var name: String
    @Option(help: "A short word by which lists name the school.") var code = "school"
    @Option(help: "The school's time zone.") var zone = "Europe/Moscow"
    @Option(help: "Surname, name and patronymic of the first curator.") var curator: String
    @Option(help: "f or m, where the name does not say it.") var gender: String?

    func run() async throws {
        guard let person = PersonName(written: curator) else {
            throw ValidationError("--curator is surname, name and patronymic, not «\(curator)».")
        }
        guard let zone = SchoolZone(zone) else { throw ValidationError("«\(zone)» is no time zone.") }
        let told: Gender? =
            switch gender {
            case "f": .female
            case "m": .male
            default: Gender(of: person)
            }
        guard let told else { throw ValidationError("Say --gender f or m: the name does not tell.") }
        let school = name.trimmingCharacters(in: .whitespaces)
        guard !school.isEmpty, !code.isEmpty else { throw ValidationError("A school has a name and a code.") }
        let found = FoundSchool(code: code, name: school, zone: zone, curator: person, gender: told, now: Date())
        try await withParts(of: IdentityService.self, options) { parts in
            let outbox = parts.outbox
            let (schoolID, id) = try await parts.database.transaction { try found.run(in: $0, outbox) }
            var invitations = IssueInvitations(circle: .staff(school: schoolID), issuedBy: nil, now: Date())
            invitations.kinds = [.staff]
            invitations.only = [id]
            print("\(found.name) (\(found.code))")
            guard let issued = try await invitations.run(parts.database, HashingBench()).first else {
                print("\(found.curator.full) has registered: " + parts.publicAddress + "/identity/sign-in")
                return
            }
            print("\(found.curator.full) comes in by the code \(issued.code.text):")
            print(parts.publicAddress + Routes.address("/identity/registration", query: ["code": issued.code.text]))
        }
    }
}
