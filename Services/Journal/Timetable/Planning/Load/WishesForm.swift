import Foundation
import Postgres
import Web

/// Saves the grid of one teacher's blocked hours.
struct WishesForm {
    struct Fields: Inputs {
        let teacher: Input<UUID> = Input.identifier("teacher", .tr("Teacher"))
        /// The ticked cells, each as its ``BlockedHour/cell``.
        let cells: Input<[String]> = Input.line("blocked", maximumLength: 12).many
    }

    static let inputs: Fields = Fields()

    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        try await SchoolCurriculumForms(database: database).change(visit) { context, reader, tx in
            let (teacher, cells): (UUID, [String]) = try reader.read(Self.inputs.teacher, Self.inputs.cells)
            guard context.staffIDs.contains(teacher) else { throw Problem.notFound }
            let sent: Set<String> = Set(cells)
            let ticked: [BlockedHour] = BlockedHour.grid(of: teacher, context).joined().filter { sent.contains($0.cell) }
            guard ticked.count == sent.count else {
                throw FieldErrors(Self.inputs.cells, visit.tr("The bells have no such lesson. Check the ticks and save again."))
            }
            try BlockedHours.replace(of: teacher, with: ticked, school: context.school, year: context.year, in: tx)
            return WishesPage.address(teacher, context.school, context.year, isSaved: true)
        }
    }
}

extension BlockedHour {
    /// Its value in a form: weekday, shift and number, as `3-1-5`; `3-0-0` is all of Wednesday.
    var cell: String { "\(weekday)-\(shift)-\(number)" }

    /// Returns the rows of a teacher's grid, each from Monday to Saturday: the whole day, and then each lesson of each shift.
    static func grid(of teacher: UUID, _ context: CurriculumContext) -> [[BlockedHour]] {
        var numbers: [Int: Set<Int>] = [wholeDay: [0]]
        for (plan, bells) in context.timetable.ringing.plans { numbers[plan.shift, default: []].formUnion(bells.keys) }
        return numbers.sorted { $0.key < $1.key }.flatMap { shift, own in
            own.sorted().map { number in (1...6).map { BlockedHour(teacher: teacher, weekday: $0, shift: shift, number: number) } }
        }
    }
}
