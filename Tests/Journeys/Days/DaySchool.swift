import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Synchronization
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import JournalCore

/// The school of a `DayPlan` in all six services.
///
/// Its week is played on the pages' clock. It lies in the future, so that consumers, which read the real clock, find nothing outdated.
struct DaySchool: Sendable {
    final class Clock: Sendable {
        let now: Mutex<Date> = Mutex(Date())
    }

    static let zone: SchoolZone = .moscow
    private static let letters: [String] = ["А", "Б", "В", "Г", "Д", "Е"]

    let portal: SixPortal
    let plan: DayPlan
    /// A Monday from September to April, so that three short trimesters fit into its school year.
    let monday: Day
    let school: UUID
    let classes: [UUID]
    let pupils: [UUID]
    /// People by their numbers in the roster.
    let ids: [String: UUID]
    private let clock: Clock

    var now: Date { clock.now.withLock { $0 } }
    var journal: String { "/journal/schools/\(school.text)" }

    static func with(_ plan: DayPlan, _ story: @escaping @Sendable (DaySchool) async throws -> Void) async throws {
        let clock = Clock()
        try await SixPortal.with(clock: { clock.now.withLock { $0 } }) { try await story(DaySchool(plan, $0, clock)) }
    }

    private init(_ plan: DayPlan, _ portal: SixPortal, _ clock: Clock) async throws {
        let ids: [String: UUID] = try await portal.enrol(Self.roster(withClassTeachers: !plan.classesWithoutTimetable.isEmpty))
        var monday: Day = Self.zone.day(of: Date()).monday + 14
        while (5...8).contains(monday.month) { monday = monday + 7 }
        self.portal = portal
        self.plan = plan
        self.monday = monday
        self.ids = ids
        self.clock = clock
        school = try #require(ids["demo"])
        classes = Self.letters.compactMap { ids[$0] }
        pupils = DayPlan.pupils.compactMap { ids["P\($0)"] }
        setClock(to: DayPlan.Moment(-1, 6))
        try await openLessons()
        try await openGate()
        try await openKitchen()
        try await portal.carry()
    }

    func setClock(to moment: DayPlan.Moment) { clock.now.withLock { $0 = date(of: moment) } }

    func date(of moment: DayPlan.Moment) -> Date { Self.zone.date(monday + moment.day, TimeOfDay.midnight.adding(minutes: moment.minute)) }

    func head() async throws -> Browser { try await portal.browser(of: #require(ids["HEAD"])) }

    /// All pupils have one mother, so that one letter tells of them all.
    func mother() async throws -> Browser { try await portal.browser(of: #require(ids["MOTHER"]), kids: pupils) }

    static func card(of pupil: Int) -> String { "00012345\(10 + pupil)" }

    private static func name(of schoolClass: Int) -> String { "\(DayPlan.grades[schoolClass])\(letters[schoolClass])" }

    /// Returns the number of a class's teacher and of her room, which the класс-комплект shares.
    static func teacher(of schoolClass: Int) -> Int { DayPlan.combined.contains(schoolClass) ? DayPlan.combined[0] : schoolClass }

    static let names: [String] = ["Анна", "Вера", "Дина", "Ева", "Зоя", "Инна", "Кира", "Лада", "Майя", "Нина", "Ольга", "Рита"]

    private static func roster(withClassTeachers: Bool) -> KeyValuePairs<String, [String]> {
        let pupils: [String] = DayPlan.pupils.map {
            "demo,\(name(of: DayPlan.schoolClass(of: $0))),P\($0),Агеева,\(names[$0]),f,2015-03-04"
        }
        let offices: [String] = ["curator", "deputyHead", "kitchen"].map { "demo,HEAD,Зуева,Вера,f,\($0)," }
        let teachers: [String] = (0...DayPlan.classes.count).map { "demo,T\($0),Громова,\(names[$0]),f,subjectTeacher,Математика" }
        let leaders: [String] = DayPlan.classes.map { "demo,C\($0),Лескова,\(names[$0]),f,classTeacher,,\(name(of: $0))" }
        return [
            "school.csv": ["school,name,time_zone,modules", "demo,Школа № 1,Europe/Moscow,"],
            "classes.csv": ["school,class"] + DayPlan.classes.map { "demo,\(name(of: $0))" },
            "pupils.csv": ["school,class,pupil_number,surname,given_name,gender,birth_date"] + pupils,
            "guardians.csv": ["pupil_number,guardian_number,relation,surname,given_name,gender"]
                + DayPlan.pupils.map { "P\($0),MOTHER,мать,Агеева,Софья,f" },
            "staff.csv": ["school,staff_number,surname,given_name,gender,role,subject,class"] + (offices + teachers).map { $0 + "," }
                + (withClassTeachers ? leaders : []),
        ]
    }

    /// Every class has two lessons a day. The two grades of the класс-комплект have different subjects at each hour.
    private func openLessons() async throws {
        let bells: NamedRows = try NamedRows(
            "number,starts,ends,shift",
            ["1,08:30,09:15,1", "2,09:25,10:10,1", "3,10:20,11:05,1", "1,13:30,14:15,2", "2,14:25,15:10,2", "3,15:20,16:05,2"])
        let terms: NamedRows = try NamedRows(
            "name,starts,ends", (0..<3).map { "\($0 + 1) триместр,\(monday + $0 * 35),\(monday + ($0 * 35 + 25))" })
        let weekdays: [String] = ["mon", "tue", "wed", "thu", "fri", "sat"]
        var lines: [String] = (plan.divided?.days ?? []).enumerated().map { group, day in
            let home: Int = plan.divided?.schoolClass ?? 0
            return "\(Self.name(of: home)),\(weekdays[day]),\(DayPlan.dividedLesson),Труд,T\(Self.teacher(of: home)),20,\(group + 1)"
        }
        for schoolClass in DayPlan.classes {
            let teacher: Int = Self.teacher(of: schoolClass)
            for (day, weekday) in weekdays.enumerated() where plan.isInTimetable(schoolClass, on: day) {
                lines += DayPlan.lessons.map { number in
                    let subject: String = (schoolClass + number).isMultiple(of: 2) ? "Математика" : "Русский язык"
                    return "\(Self.name(of: schoolClass)),\(weekday),\(number),\(subject),T\(teacher),1\(teacher),"
                }
            }
        }
        let timetable: NamedRows = try NamedRows("class,day,number,subject,teacher,room,group", lines)
        let hasLines: Bool = !lines.isEmpty
        try await portal.at("journal") { tx, outbox in
            var reports = [
                try ImportBells(table: bells).run(school: school, in: tx), try ImportTerms(table: terms).run(school: school, in: tx),
            ]
            if hasLines { reports.append(try ImportTimetable(table: timetable).run(school: school, at: now, in: tx)) }
            expectEqual(reports.flatMap(\.bad), [])
            let groups: [UUID] = try tx.rows("select id from study_group where kind = 'subgroup' order by title", as: UUID.self)
            if let home = plan.divided?.schoolClass { _ = try GroupPeople.join(pupils[home * 2], groups[1], from: monday - 7, in: tx) }
            try GroupStates.changed(Set(groups), in: tx)
            try GroupStates.tell(in: tx, outbox: outbox)
        }
        guard !plan.lateClasses.isEmpty else { return }
        try await head().submit("\(journal)/school-year/shifts", Self.field("late", plan.lateClasses.map { classes[$0] }))
        guard let (schoolClass, day) = plan.lateOnce else { return }
        try await head().submit(
            "\(journal)/school-year/class-hours",
            ["class": classes[schoolClass].text, "weekday": "\(day + 1)", "first": monday.iso, "shift": "2"])
    }

    /// Only the main building has a gate. The pupils of the other one have cards all the same.
    private func openGate() async throws {
        let annex: [String: String] = Self.field("class", plan.classesWithoutGate.map { classes[$0] })
        try await head().submit("/identity/schools/\(school.text)/buildings", annex.merging(["name": "Второй корпус"]) { $1 })
        try await portal.carry()
        try await portal.at("access") { tx, outbox in
            _ = try RegisterDevice(school: school, name: "hall", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            try EarlyLeaveRule.set(lastGrade: 11, at: school, in: tx)
            for pupil in DayPlan.pupils where pupil != plan.pupilWithoutCard {
                let written: String = Self.card(of: pupil)
                try AssignCard(person: pupils[pupil], number: CardNumber(written), written: written, kind: .serviceCard)
                    .run(in: tx, outbox: outbox)
            }
        }
    }

    /// Every pupil has a standing order for lunch, and every day has a menu.
    private func openKitchen() async throws {
        try await head().submit("/canteen/kitchen/orders", ["time": "08:00", "day": "same", "second-time": "12:00", "second-day": "same"])
        let menu: NamedRows = try NamedRows(
            "ration,shift,date,meal,dish,yield_g,price_rub", DayPlan.days.map { "1-11 классы,,\(monday + $0),Обед,Плов,200,80" })
        let cook: UUID = try #require(ids["HEAD"])
        try await portal.at("canteen") { tx, outbox in
            _ = try ImportMenu(menu, school: school).run(in: tx, outbox: outbox)
            let lunches = Set(pupils.map { OrderMeals.Choice(child: $0, meal: .lunch, isWanted: true) })
            try OrderMeals(school: school, day: monday, isStanding: true, side: .schoolClass, choices: lunches, by: cook).run(
                in: tx, at: now)
        }
    }

    /// Returns a field with several values. `Browser` sends a name as it is, so all values but the last travel in it.
    static func field(_ name: String, texts values: [String]) -> [String: String] {
        [values.dropLast().map { "\(name)=\($0)&" }.joined() + name: values.last ?? ""]
    }

    private static func field(_ name: String, _ values: [UUID]) -> [String: String] { field(name, texts: values.map(\.text)) }
}
