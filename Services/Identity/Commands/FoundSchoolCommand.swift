import ArgumentParser
import Events
import Foundation
import Kernel
import Postgres
import Service
import Tables
import Web

/// `identity found-school --name "Школа № 5" --curator "Савина Инна Петровна"`
struct FoundSchoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "found-school",
        abstract: "Make a school and its first curator, and print his invitation.",
        discussion: """
            Everything else is done in the browser: the curator registers with the code and loads the school's lists. He also runs the \
            system there until he gives that role to somebody else. Repeating the command prints a new invitation as long as he has not \
            registered. A code that another school has is refused. If the curator has an account at another school, name it with --login: \
            it gets this school too. Without --login he is a new person, even if another school has one of that name.
            """)

    @OptionGroup var options: ServiceOptions
    @Option(help: "The school's name, as families read it.") var name: String
    @Option(help: "A short word by which lists name the school.") var code = "school"
    @Option(help: "The school's time zone.") var zone = "Europe/Moscow"
    @Option(help: "Surname, name and patronymic of the first curator.") var curator: String
    @Option(help: "f or m, where the name does not say it.") var gender: String?
    @Option(help: "The curator's login, if he has an account already; --curator must be its name.") var login: String?
    @Flag(help: "Give the existing school of this code and name a further curator.") var addCurator: Bool = false

    func run() async throws {
        var found = try FoundSchool(typedCode: code, name: name, zone: zone, person: (option: "--curator", name: curator), gender: gender)
        found.addsCurator = addCurator
        found.login = login
        try await found.runAndInvite(options)
    }
}

extension FoundSchool {
    /// Creates the command from command-line options.
    ///
    /// - Throws: `ValidationError`.
    init(typedCode code: String, name: String, zone: String, person: (option: String, name: String), gender: String?) throws {
        guard let first = WrittenName(person.name).likeliest else {
            throw ValidationError("\(person.option) is surname, name and patronymic, not «\(person.name)».")
        }
        if let fault = NameRule.fault(of: first) { throw ValidationError("\(person.option): \(fault.text)") }
        guard let zone = SchoolZone(zone) else { throw ValidationError("«\(zone)» is no time zone.") }
        let told: Gender? =
            switch gender {
            case "f": .female
            case "m": .male
            default: Gender(toldBy: first)
            }
        guard let told else { throw ValidationError("Say --gender f or m: the name does not tell.") }
        let name = name.trimmingCharacters(in: .whitespaces)
        guard !name.isEmpty, !code.isEmpty else { throw ValidationError("Neither --name nor --code may be empty.") }
        self.init(code: code, name: name, zone: zone, curator: first, gender: told, now: Date())
    }

    /// Founds the school, municipality or caterer, and prints its first user's invitation or sign-in link.
    func runAndInvite(_ options: ServiceOptions) async throws {
        try await withParts(of: IdentityService.self, options) { parts in
            let outbox = parts.outbox
            var founding = self
            founding.requiresSecondStep = SecondStepRule.isForNewSchools(parts)
            let founded: (school: UUID, curator: UUID)
            do {
                founded = try await parts.database.transaction { [founding] in try founding.run(in: $0, outbox) }
            } catch is CodeTaken {
                throw ValidationError("«\(code)» is taken by another kind of organisation: give another --code.")
            } catch let other as OtherMunicipality {
                throw ValidationError("«\(code)» is the code of «\(other.name)»: give another --code, or that --name.")
            } catch Refusal.otherSchool(let other) {
                throw ValidationError("«\(code)» is the code of «\(other)»: give another --code.")
            } catch Refusal.otherCurator {
                throw ValidationError("«\(name)» (\(code)) exists. Give another --code for a new school, or --add-curator for this one.")
            } catch Refusal.noSchool {
                throw ValidationError("No school has the code «\(code)». Leave out --add-curator to found one.")
            } catch Refusal.noAccount {
                throw ValidationError("No adult called «\(curator.full)» has the login «\(login ?? "")»: check --login and --curator.")
            }
            var invitations = IssueInvitations(circle: .staff(school: founded.school), issuedBy: nil, now: Date())
            invitations.kinds = [.staff]
            invitations.only = [founded.curator]
            print("\(name) (\(code))")
            guard let issued = try await invitations.run(parts.database, HashingBench()).first else {
                print("\(curator.full) has registered: " + parts.publicAddress + "/identity/sign-in")
                return
            }
            print("\(curator.full) comes in by the code \(issued.code.text):")
            print(parts.publicAddress + Routes.address("/identity/registration", query: ["code": issued.code.text]))
        }
    }
}
