import ArgumentParser

/// After a restore: applies the protective acts that the restore has carried over from the replaced data.
struct ApplyProtectionsCommand<S: SchoolService>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: "apply-protections",
            abstract: "After restoring a backup: apply the later acts that protect somebody.",
            discussion: "The restore runs it after raise-epoch. It publishes nothing, and lists for the schools what cannot be applied.")
    }

    @OptionGroup var options: ServiceOptions

    func run() async throws {
        try await withParts(of: S.self, options) { parts in
            let outcome: ProtectionBook.Outcome = try await S.protections.applyDue(in: parts.database, outbox: parts.outbox)
            for line in outcome.failures { print(line) }
            print("protective acts: \(outcome.applied) applied, \(outcome.failures.count) not applied")
        }
    }
}
