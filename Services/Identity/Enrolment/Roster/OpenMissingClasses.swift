import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Opens the classes that a list of pupils names and the school does not have yet.
struct OpenMissingClasses: Sendable {
    let lines: [Roster.Line<PupilLine>]

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> ImportStep {
        var step = ImportStep()
        var touched = TouchedPeople()
        let schools = try RosterKnown.schools(in: transaction)
        let known = try RosterKnown.classes(in: transaction)
        for (school, lines) in Dictionary(grouping: lines, by: \.content.school) {
            guard let school = schools[school] else { continue }
            for name in Set(lines.map(\.content.className)).sorted() where known[.init(school: school, name: name)] == nil {
                // A grade that no school has is refused with its pupils.
                guard (1...12).contains(name.grade) else { continue }
                switch try OpenClass(schoolID: school, name: name).run(in: transaction) {
                case .opened(let id), .reopened(let id):
                    step.report.classes.added += 1
                    step.trace.classes.append(name)
                    touched.classes.insert(id)
                case .known: break
                }
            }
        }
        try touched.publish(to: outbox, in: transaction)
        return step
    }
}
