import ArgumentParser
import Foundation
import Service

/// `identity found-municipality --name "Речной район" --head "Громова Нина Павловна"`
struct FoundMunicipalityCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "found-municipality",
        abstract: "Make a municipality and its first person, and print his invitation.",
        discussion: """
            He is its authorised body and its register keeper, and enters the rest of its staff in the browser. place-school puts \
            schools into it. Repeating the command tells all services of the municipality, its schools and its staff again, and prints \
            a new invitation as long as he has not registered.
            """)

    @OptionGroup var options: ServiceOptions
    @Option(help: "The municipality's name, as families read it.") var name: String
    @Option(help: "A short word by which commands name it; no school has the same.") var code = "municipality"
    @Option(help: "The municipality's time zone; Europe/Moscow for a new one. Given again, it corrects the zone.") var zone: String?
    @Option(help: "Surname, name and patronymic of its first person.") var head: String
    @Option(help: "f or m, where the name does not say it.") var gender: String?

    func run() async throws {
        var found = try FoundSchool(
            typedCode: code, name: name, zone: zone ?? "Europe/Moscow", person: (option: "--head", name: head), gender: gender)
        found.isMunicipality = true
        found.correctsZone = zone != nil
        try await found.runAndInvite(options)
    }
}
