import Foundation
import Kernel
import Postgres
import Web

/// The form fields that add a short day: its date and its bell schedule.
enum ShortDayFields {
    static func all(_ bells: SchoolBells, _ form: FormRenderer) -> [Field] {
        let inputs = SchoolYearForms.shortDay
        let known = bells.variants.values.sorted { $0.name < $1.name }.map { (ShortDayInputs.Ring.variant($0.id), $0.name) }
        let new = BellVariant.lengths.map { (ShortDayInputs.Ring.minutes($0), name($0, form.visit)) }
            .filter { _, title in !bells.variants.values.contains { $0.name == title } }
        return [form.field(inputs.day), form.field(inputs.ring, among: known + new)]
    }

    static func name(_ minutes: Int, _ visit: Visit) -> String { visit.tr("Lessons of %@ minutes", minutes) }
}

extension SchoolYearForms {
    func addShortDay(_ visit: Visit) async throws -> Answer {
        let (day, ring) = try await visit.formReader().read(Self.shortDay.day, Self.shortDay.ring)
        return try await save(visit) { school, tx in
            let bells = try SchoolBells.of(school: school, in: tx)
            let variant: UUID
            switch ring {
            case .minutes(let minutes):
                variant = try BellVariant.found(
                    ShortDayFields.name(minutes, visit), BellVariant.bells(ofLessons: minutes, like: bells), school: school, in: tx)
            case .variant(let known):
                guard bells.variants[known] != nil else { throw Problem.notFound }
                variant = known
            }
            try tx.execute(
                """
                insert into short_day (school_id, day, variant_id) values (\(school), \(day), \(variant))
                on conflict (school_id, day) do update set variant_id = excluded.variant_id
                """)
        }
    }

    func endShortDay(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        return try await save(visit) { school, tx in
            try tx.execute("delete from short_day where school_id = \(school) and day = \(day)")
        }
    }

    /// Restarts the count of odd and even weeks from a week; earlier weeks stay as they were.
    func countWeeks(_ visit: Visit) async throws -> Answer {
        let (day, number) = try await visit.formReader().read(Self.weekCount.week, Self.weekCount.number)
        return try await save(visit) { school, tx in
            try tx.execute(
                """
                insert into week_count (school_id, monday, number) values (\(school), \(day.monday), \(number))
                on conflict (school_id, monday) do update set number = excluded.number
                """)
        }
    }
}

/// The current week's number and parity, with the form that corrects it (LS-7).
struct WeekCount: Encodable, Sendable, Equatable {
    /// The current week in words: `Идёт 16-я неделя, чётная.`
    let words: String
    let fields: [Field]
    let address: String

    init(_ calendar: SchoolCalendar, school: UUID, _ form: FormRenderer) {
        let inputs = SchoolYearForms.weekCount
        let visit = form.visit
        let number = calendar.cycleWeek(of: visit.today)
        let isOdd = !number.isMultiple(of: 2)
        words = visit.tr(isOdd ? "It is week %@, an odd one." : "It is week %@, an even one.", number)
        fields = [form.field(inputs.week, visit.today.monday), form.field(inputs.number, isOdd ? 1 : 2)]
        address = Routes.address("/journal/schools/{school}/school-year/weeks", school)
    }
}
