import ArgumentParser
import Foundation
import Service

/// `identity found-caterer --code kombinat --name "Комбинат питания" --manager "Блинова Вера Ильинична"`
struct FoundCatererCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "found-caterer",
        abstract: "Make a caterer and its first manager, and print the manager's invitation.",
        discussion: """
            The manager enters the rest of the staff in the browser, and each school's director admits the caterer there. Repeating the \
            command tells all services of the caterer and its staff again, and prints a new invitation until the manager has registered.
            """)

    @OptionGroup var options: ServiceOptions
    @Option(help: "The caterer's name, as directors read it.") var name: String
    @Option(help: "A short word by which commands name it; no school or municipality has the same.") var code: String
    @Option(help: "The caterer's time zone; Europe/Moscow for a new one. Given again, it corrects the zone.") var zone: String?
    @Option(help: "Surname, name and patronymic of its manager.") var manager: String
    @Option(help: "f or m, where the name does not say it.") var gender: String?

    func run() async throws {
        var found: FoundSchool = try FoundSchool(
            typedCode: code, name: name, zone: zone ?? "Europe/Moscow", person: (option: "--manager", name: manager), gender: gender)
        found.isCaterer = true
        found.correctsZone = zone != nil
        try await found.runAndInvite(options)
    }
}
