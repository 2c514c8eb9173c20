import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The rooms that no lesson or group's meeting takes, for each lesson of a day, with that day's substitutions.
///
/// A school has no list of rooms, so the page knows those that its timetable names.
struct FreeRoomsPage: Page {
    struct Building: Encodable, Sendable, Equatable {
        /// Nil in a school of one building, and for the rooms in which no class has weekly lessons.
        let name: String?
        let rooms: [String]
    }

    struct Hour: Encodable, Sendable, Equatable {
        let number: Int
        /// `10:30–11:15`. In two shifts a number stands twice, with different times.
        let time: String
        let isNow: Bool
        /// The free rooms; empty if all are taken.
        let buildings: [Building]
    }

    static let template: String = "school/free-rooms"
    let title: String
    let section: String = "timetable"
    let day: String
    let days: Pager
    let address: String
    let choice: [Field]
    /// The lesson that was asked for, in each shift; by default today's current or next one.
    let chosen: [Hour]
    let hours: [Hour]
    /// Why no lesson is listed; nil if one is.
    let whyEmpty: String?
}

extension FreeRoomsPage {
    struct Query: Inputs {
        let day: Input<Day> = Input.day("day", .tr("Day"))
        let number: Input<Int?> = Input.whole("number", .tr("Lesson"), in: 0...(ClubLessons.number - 1)).optional
    }

    static let query: Query = Query()

    static func address(_ school: UUID, day: Day? = nil, number: Int? = nil) -> String {
        Routes.address("/journal/schools/{school}/free-rooms", school, query: ["day": day, "number": number])
    }

    /// A lesson's number with its bell, and one of the classes for which that rings.
    private struct Period {
        let hour: SchoolDay.Hour
        /// Nil in a school that has entered no bell for it.
        let bell: SchoolTimetable.Bell?
    }

    init(for visit: Visit, _ database: Database) async throws {
        let id: UUID = try visit.uuid("school")
        let date: Day = visit.query(Self.query.day) ?? visit.today
        let asked: Int? = visit.query(Self.query.number) ?? nil
        let (school, present): (SchoolRecord?, SchoolDay) = try await database.read { tx in
            let classes: [UUID] = try Directory.classes(ofSchool: id, in: tx).map(\.id)
            return try (
                Directory.school(id, in: tx), SchoolDay.of(SchoolTimetable.of(school: id, in: tx), date...date, order: classes, in: tx)[0]
            )
        }
        guard let school else { throw Problem.notFound }
        let known: [Building] = Self.rooms(of: school, present)
        let periods: [Period] = known.isEmpty ? [] : Self.periods(present)
        let time: TimeOfDay? = date == visit.today ? visit.zone.timeOfDay(of: visit.now) : nil
        let all: [Hour] = periods.map { period in
            let taken: Set<String> = Set(present.held(at: period.hour).flatMap(\.slot.rooms))
            let free: [Building] = known.map { Building(name: $0.name, rooms: $0.rooms.filter { !taken.contains($0) }) }
            return Hour(
                number: period.hour.number, time: period.bell.map { "\($0.starts.text)–\($0.ends.text)" } ?? "",
                isNow: time.flatMap { time in period.bell.map { $0.starts <= time && time < $0.ends } } ?? false,
                buildings: free.filter { !$0.rooms.isEmpty })
        }
        let coming: Int? = time.flatMap { time in periods.firstIndex { $0.bell.map { time < $0.ends } ?? false } }
        title = visit.tr("Free rooms")
        day = visit.format.longDate(date)
        days = Pager(
            visit.tr("Day"), visit.format.date(date), before: Self.address(id, day: date - 1, number: asked), visit.tr("The day before"),
            after: Self.address(id, day: date + 1, number: asked), visit.tr("The day after"))
        address = Self.address(id)
        hours = all
        chosen = asked.map { number in all.filter { $0.number == number } } ?? coming.map { [all[$0]] } ?? []
        let form: FormRenderer = FormRenderer(for: visit, typed: nil)
        let numbers: [(value: Int?, title: String)] = Set(present.timetable.numbers + all.map(\.number)).sorted().map { ($0, "\($0)") }
        choice = [form.field(Self.query.day, date), form.field(Self.query.number, asked, among: numbers, blank: visit.tr("all lessons"))]
        whyEmpty =
            !all.isEmpty
            ? nil
            : present.timetable.whyFree(nil, on: date, visit)
                ?? (known.isEmpty ? visit.tr("The timetable names no rooms") : visit.tr("No class has lessons on this day"))
    }

    /// Returns the lessons for which a bell rings for a class that has lessons on the day, in the order of time.
    private static func periods(_ day: SchoolDay) -> [Period] {
        let lessons: [SchoolTimetable.Meeting] = day.meetings.filter { !$0.isOfClub }
        var found: [Period] = []
        for schoolClass in lessons.flatMap(\.classes).withoutRepeats {
            let planned: Set<Int> = Set(lessons.filter { $0.classes.contains(schoolClass) }.map(\.slot.number))
            for number in planned.union(day.timetable.numbers) {
                let bell: SchoolTimetable.Bell? = day.timetable.bell(number, of: schoolClass, on: day.day)
                guard bell != nil || planned.contains(number), !found.contains(where: { $0.hour.number == number && $0.bell == bell })
                else { continue }
                found.append(Period(hour: SchoolDay.Hour(number: number, classes: [schoolClass]), bell: bell))
            }
        }
        func order(_ period: Period) -> (Int, Int, Int) {
            (period.bell?.starts.minutes ?? .max, period.hour.number, period.bell?.ends.minutes ?? 0)
        }
        return found.sorted { order($0) < order($1) }
    }

    /// Returns the school's rooms, each under the buildings of the classes that have weekly lessons in it.
    private static func rooms(of school: SchoolRecord, _ day: SchoolDay) -> [Building] {
        let timetable: SchoolTimetable = day.timetable
        let lines: [TimetableLine] = timetable.lines(inYearWith: day.day)
        let ofClubs: [String] = timetable.clubs.groups.filter { !$0.isClosed }.flatMap { timetable.clubs.hours[$0.id] ?? [] }
            .filter { $0.hold(on: day.day) }.compactMap(\.room)
        let all: Set<String> = Set(lines.flatMap(\.rooms) + ofClubs + day.meetings.flatMap(\.slot.rooms))
        func sorted(_ rooms: Set<String>) -> [String] { rooms.sorted { $0.compare($1, options: .numeric) == .orderedAscending } }
        let placed: [Building] = school.buildings.map { building in
            let own: [TimetableLine] = lines.filter { line in
                timetable.classes(of: line.group).contains { school.buildingID(ofClass: $0) == building.id }
            }
            return Building(name: building.name, rooms: sorted(Set(own.flatMap(\.rooms))))
        }
        return (placed + [Building(name: nil, rooms: sorted(all.subtracting(placed.flatMap(\.rooms))))]).filter { !$0.rooms.isEmpty }
    }
}
