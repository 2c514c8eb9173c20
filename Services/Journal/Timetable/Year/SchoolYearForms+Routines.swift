import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The fields that give classes their weekdays and usual start.
struct RoutineInputs: Inputs {
    let classes: Input<[UUID]> = Input.identifier("class").many
    let weekdays: Input<[Int]> = Input.whole("weekday", in: 1...7).many
    let start: Input<TimeOfDay?> = Input.time(
        "start", .tr("Usual start"), hint: .tr("If it is empty, nobody is told that a pupil has not come in.")
    ).optional
    let first: Input<Day> = Input<Day>.holdsFrom
}

extension SchoolYearForms {
    static let routine: RoutineInputs = RoutineInputs()

    /// Saves the weekdays and the usual start of some classes from a day on.
    func saveRoutines(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let inputs: RoutineInputs = Self.routine
        var errors: FieldErrors = FieldErrors()
        let known: [UUID] = try await database.read { try Directory.classes(ofSchool: school, in: $0).map(\.id) }
        let classes: [UUID] = Set(reader[inputs.classes] ?? []).sorted()
        if classes.isEmpty || !classes.allSatisfy(known.contains) { errors[inputs.classes] = visit.tr("Tick the classes.") }
        if reader[inputs.weekdays]?.isEmpty ?? true { errors[inputs.weekdays] = visit.tr("Tick the weekdays.") }
        let (ticked, start, first) = try reader.read(inputs.weekdays, inputs.start, inputs.first, besides: errors)
        _ = try await save(visit) { school, tx in
            try EnteredRoutine.store(
                weekdays: Set(ticked).sorted(), start: start, of: classes, from: first, today: visit.today, school: school, in: tx)
        }
        return .seeOther(ClassRoutinesPage.address(school, isSaved: true))
    }

    /// Takes back the entries that are planned for a coming day.
    func endPlannedRoutines(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        _ = try await save(visit) { school, tx in
            try tx.execute("delete from class_routine where school_id = \(school) and from_on = \(day) and from_on > \(visit.today)")
        }
        return .seeOther(ClassRoutinesPage.address(try visit.uuid("school"), isSaved: true))
    }
}
