import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The modules that a school has connected (SC-03, SC-04).
///
/// A school that has named none has said nothing, and everything is open (so it came from its lists); what is written
/// here always names school management, which every school has, so that «nothing else» can be said.
struct ConnectModules: Sendable {
    /// What every school has.
    static let base = "management"

    let schoolID: UUID
    /// Of those that are known; what the lists named besides stays.
    let modules: Set<String>
    /// Nil leaves the informer as it is: a program that does not know the module does not switch it off.
    let hasInformer: Bool?
    let by: UUID
    let now: Date

    /// The modules to write: what is ticked, and what this installation does not know and the lists had named.
    static func written(_ ticked: Set<String>, before: [String], known: [String]) -> [String] {
        [base] + known.filter(ticked.contains) + before.filter { $0 != base && !known.contains($0) }
    }

    /// The modules of school `s` after its line in a list has changed. A line that names modules and says nothing of the informer
    /// leaves it switched off.
    static var listed: SQL {
        """
        case when \(SchoolRecord.withoutInformer)::text = any(s.modules) and excluded.modules <> '{}'
                and not excluded.modules && \([SchoolModule.informer, SchoolRecord.withoutInformer])::text[]
            then excluded.modules || \(SchoolRecord.withoutInformer)::text else excluded.modules end
        """
    }

    /// Whether a module is connected.
    static func isConnected(_ module: String, in modules: [String]) -> Bool {
        module == SchoolModule.informer ? !modules.contains(SchoolRecord.withoutInformer) : modules.isEmpty || modules.contains(module)
    }

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let before = try transaction.first("select modules from school where id = \(schoolID) for update", as: [String].self)
        guard let before else { return }
        var written = Self.written(modules, before: before, known: SchoolModule.all.map(\.key).filter { $0 != SchoolModule.informer })
        if let hasInformer, hasInformer != Self.isConnected(SchoolModule.informer, in: before) {
            written.removeAll { $0 == SchoolModule.informer || $0 == SchoolRecord.withoutInformer }
            written.append(hasInformer ? SchoolModule.informer : SchoolRecord.withoutInformer)
        }
        guard written != before else { return }
        try transaction.execute("update school set modules = \(written), version = version + 1 where id = \(schoolID)")
        try Audit.note(.schoolRulesChanged, by: by, school: schoolID, at: now, in: transaction)
        try TouchedPeople(schools: [schoolID]).publish(to: outbox, in: transaction)
    }
}
