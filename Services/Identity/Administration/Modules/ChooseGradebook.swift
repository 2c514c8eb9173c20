import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The fields of the form that says where a school keeps its marks.
struct GradebookInputs: Inputs {
    let isElsewhere: Input<Bool> = .choice(
        "kept", .tr("Where the school keeps its class journals"),
        among: [("here", false, .tr("In Zvonok")), ("elsewhere", true, .tr("In another system"))])
    let name: Input<String?> = Input<String>.line(
        "name", .tr("Name of the other system"), maximumLength: ChooseGradebook.maximumNameLength,
        hint: .tr("Families see it as a link in their menu. A short name, such as «Моя школа», fits a phone's bar too.")
    ).optional
    let address: Input<String?> = Input<String>.line("address", .tr("Its address"), maximumLength: WebLink.maximumLength)
        .converted(.tr("Write an address that begins with https://."), read: { ChooseGradebook.address($0) }, written: { $0 }).optional
}

/// Stores where a school keeps its marks (BS-1). The choice deletes nothing, and the other system's name outlasts a return (BS-5).
struct ChooseGradebook: Sendable {
    static let maximumNameLength: Int = 40
    /// Among the modules of a list, says that the marks are kept in Zvonok. It is never stored.
    static let module: String = "gradebook"

    /// Returns a typed address with its scheme; nil unless it is a valid https address.
    static func address(_ typed: String) -> String? {
        WebLink.typed(typed).flatMap { $0.lowercased().hasPrefix("https://") ? "https://" + $0.dropFirst("https://".count) : nil }
    }

    /// Returns a school's modules with the choice among them.
    ///
    /// A school that has named none has all. Every reader takes a list that is not empty as complete, so all are then written out.
    static func modules(_ modules: [String], isElsewhere: Bool) -> [String] {
        guard isElsewhere != modules.contains(SchoolRecord.withoutGradebook) else { return modules }
        guard isElsewhere else { return modules.filter { $0 != SchoolRecord.withoutGradebook } }
        let all: [String] = [ConnectModules.base] + SchoolModule.all.map(\.key).filter { $0 != SchoolModule.informer }
        return (modules.isEmpty ? all : modules) + [SchoolRecord.withoutGradebook]
    }

    /// Returns the modules that a line of a list gives the school with a code. A line that makes no choice keeps the stored one.
    static func listed(_ named: [String]?, isElsewhere: Bool?, at code: String, in tx: borrowing Transaction) throws -> [String] {
        let stored: [String] = try tx.first("select modules from school where code = \(code) for no key update", as: [String].self) ?? []
        return modules(named ?? [], isElsewhere: isElsewhere ?? stored.contains(SchoolRecord.withoutGradebook))
    }

    let cabinet: Cabinet

    /// Saves the form. A field that a program leaves out keeps its value.
    func save(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let inputs: GradebookInputs = GradebookInputs()
        let form: FormReader = try await visit.formReader()
        let (isElsewhere, typedName, typedAddress) = try form.read(inputs.isElsewhere.optional, inputs.name, inputs.address)
        let outbox: Outbox = cabinet.outbox
        try await cabinet.database.transaction { tx in
            let rows: [(modules: [String], name: String?, address: String?)] = try tx.rows(
                "select modules, gradebook_name, gradebook_address from school where id = \(school) for update",
                as: [String].self, String?.self, String?.self)
            guard let stored = rows.first else { throw Problem.notFound }
            let name: String? = form.has(inputs.name) ? typedName : stored.name
            let address: String? = form.has(inputs.address) ? typedAddress : stored.address
            guard (name == nil) == (address == nil) else {
                throw FieldErrors(name == nil ? inputs.name : inputs.address, visit.tr("Write both the name and the address, or neither."))
            }
            let modules: [String] = isElsewhere.map { Self.modules(stored.modules, isElsewhere: $0) } ?? stored.modules
            guard modules != stored.modules || name != stored.name || address != stored.address else { return }
            try tx.execute(
                """
                update school set modules = \(modules), gradebook_name = \(name), gradebook_address = \(address), version = version + 1
                where id = \(school)
                """)
            try Audit.note(.schoolRulesChanged, by: visit.viewer.personID, school: school, at: visit.now, in: tx)
            try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
        }
        return .seeOther("/identity/modules?done=1")
    }
}
