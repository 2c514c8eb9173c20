import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// The frame in which lessons are held: terms by parallel, single days, bells by weekday and shift.
struct SchoolYearPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let title: String
        let fields: [Field]
    }

    struct SpecialDay: Encodable, Sendable, Equatable {
        let title: String
        let detail: String
        let address: String
    }

    struct ClassBox: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let title: String
        let isTicked: Bool
    }

    static let template = "school-year/show"
    let title: String
    let section = "timetable"
    let year: String
    let address: String
    /// Where each part is brought as a list.
    let termList: String
    let dayList: String
    let bellList: String
    let saved: String?
    /// For a school that has said nothing yet.
    let proposal: String?
    let terms: [Line]
    let wrongTerms: String?
    let special: [SpecialDay]
    let addingDay: [Field]
    let week: WeekCount
    let short: [SpecialDay]
    let hasShort: Bool
    let addingShort: [Field]
    let shifts: LinkRow
    let weekdays: LinkRow
    let bells: [Line]
    let wrongBells: String?
    let shift: Int
    let weekday: Int
    /// The bells of short days that are shown; empty for those of a weekday.
    let variant: String
    let classes: [ClassBox]
    /// Grades that should not learn in the second shift.
    let warning: String?
}

extension SchoolYearPage {
    /// One more than schools have, so that there is room for a new one.
    private static let spareTerms = 2

    init(for visit: Visit, _ database: Database, wrong: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let typed: Form? = try await wrong == nil ? nil : visit.form()
        let (calendar, ringing, all) = try await database.read { tx in
            (
                try SchoolCalendar.of(school: school, in: tx), try SchoolBells.of(school: school, in: tx),
                try Directory.classes(ofSchool: school, in: tx)
            )
        }
        let format = visit.format
        let begin = calendar.firstDay(ofYearWith: visit.today)
        let root = "/journal/schools/\(school.text)/school-year"
        title = visit.tr("School year")
        year = "\(begin.year)/\(begin.year + 1)"
        address = root
        termList = ListDoor.terms.address(of: school)
        dayList = ListDoor.unusualDays.address(of: school)
        bellList = ListDoor.bells.address(of: school)
        saved = visit.query("saved") == nil ? nil : visit.tr("Saved")

        let isNew = calendar.terms.isEmpty
        proposal =
            isNew || ringing.plans.isEmpty
            ? visit.tr("These are the terms and bells of most schools. Check them, and save the terms and the bells.") : nil
        let known = isNew ? UsualYear.terms(from: begin) : calendar.terms.filter { $0.ends >= begin }
        terms = (0..<(known.count + Self.spareTerms)).map { index in
            let term = known.indices.contains(index) ? known[index] : nil
            func value(_ name: String, _ now: String?) -> String { typed?["\(name)-\(index)"] ?? now ?? "" }
            let tooLong = typed == nil && term?.isCut == true ? visit.tr("No term is so long: check the years.") : nil
            return Line(
                title: term?.name ?? visit.tr("one more"),
                fields: [
                    .text("name-\(index)", visit.tr("Name"), value: value("name", term?.name), autocomplete: "off", most: 40),
                    .day(
                        "starts-\(index)", visit.tr("First day"), value: value("starts", term?.starts.iso), wrong: wrong?["starts-\(index)"]
                    ),
                    .day(
                        "ends-\(index)", visit.tr("Last day"), value: value("ends", term?.ends.iso),
                        wrong: wrong?["ends-\(index)"] ?? tooLong),
                    .text(
                        "grades-\(index)", visit.tr("Grades"), value: value("grades", term.map { GradeRange.text($0.grades) }),
                        wrong: wrong?["grades-\(index)"], autocomplete: "off", placeholder: visit.tr("all"), most: 20),
                ])
        }
        wrongTerms = wrong?["terms"]
        special = calendar.unusual.filter { $0.key >= begin }.sorted { $0.key < $1.key }.map { day, unusual in
            SpecialDay(
                title: format.longDate(day),
                detail: [
                    unusual.name,
                    unusual.worksAs.map { visit.tr("lessons of %@", format.weekday(Day(daysSince1970: 3 + $0))) } ?? visit.tr("no lessons"),
                ]
                .filter { !$0.isEmpty }.joined(separator: ", "),
                address: "\(root)/days/\(day)/end")
        }
        addingDay = [
            .day("day", visit.tr("Day"), value: typed?["day"] ?? "", wrong: wrong?["day"], isRequired: true),
            .choice(
                "works", visit.tr("What is there"),
                [.init("0", visit.tr("no lessons"), isChosen: typed?["works"] == "0")]
                    + (1...6).map {
                        .init(
                            "\($0)", visit.tr("lessons of %@", format.weekday(Day(daysSince1970: 3 + $0))),
                            isChosen: typed?["works"] == "\($0)")
                    }),
            .text("reason", visit.tr("Why"), value: typed?["reason"] ?? "", autocomplete: "off", most: 80),
        ]
        week = WeekCount(calendar, address: root, typed, wrong, visit)
        short = ringing.shortDays.filter { $0.key >= begin }.sorted { $0.key < $1.key }.map { day, variant in
            SpecialDay(title: format.longDate(day), detail: ringing.variants[variant]?.name ?? "", address: "\(root)/short-days/\(day)/end")
        }
        hasShort = !short.isEmpty
        addingShort = ShortDayFields.all(ringing, typed, wrong, visit)
        let rare = (typed?["variant"] ?? visit.query("variant")).flatMap { UUID(uuidString: $0) }.flatMap { ringing.variants[$0] }
        let plan = SchoolBells.Plan(
            shift: (typed?["shift"] ?? visit.query("shift")).flatMap { Int($0) }.flatMap { (1...3).contains($0) ? $0 : nil } ?? 1,
            weekday: (typed?["weekday"] ?? visit.query("weekday")).flatMap { Int($0) }.flatMap { (0...7).contains($0) ? $0 : nil } ?? 0)
        (shift, weekday, variant) = (plan.shift, plan.weekday, rare?.id.text ?? "")
        let also = rare.map { "&variant=\($0.id.text)" } ?? ""
        shifts = LinkRow(
            visit.tr("Shift"),
            (1...2).map { .init(visit.tr("Shift %@", $0), "\(root)?shift=\($0)\(also)#bells", isCurrent: $0 == plan.shift) })
        let weekly = (0...6).map { day in
            LinkRow.Link(
                day == 0 ? visit.tr("every day") : format.weekday(Day(daysSince1970: 3 + day)),
                "\(root)?shift=\(plan.shift)&weekday=\(day)#bells", isCurrent: rare == nil && day == plan.weekday,
                note: day > 0 && ringing.plans[.init(shift: plan.shift, weekday: day)] != nil ? "•" : nil)
        }
        let variants = ringing.variants.values.sorted { $0.name < $1.name }.map { variant in
            LinkRow.Link(
                variant.name, "\(root)?shift=\(plan.shift)&variant=\(variant.id.text)#bells", isCurrent: variant.id == rare?.id)
        }
        weekdays = LinkRow(visit.tr("Days"), weekly + variants)
        let usual = ringing.plans.isEmpty && plan == .init() ? UsualYear.bells : [:]
        let rings = rare.map { $0.bells[plan.shift] ?? [:] } ?? ringing.plans[plan] ?? usual
        bells = (0...9).map { number in
            func field(_ name: String, _ label: String, _ time: TimeOfDay?) -> Field {
                .text(
                    "\(name)-\(number)", label, value: typed?["\(name)-\(number)"] ?? time?.iso ?? "", wrong: wrong?["\(name)-\(number)"],
                    type: "time")
            }
            return Line(
                title: visit.tr("lesson %@", number),
                fields: [field("from", visit.tr("Begins"), rings[number]?.starts), field("to", visit.tr("Ends"), rings[number]?.ends)])
        }
        wrongBells = wrong?["bells"]
        let late = Set(ringing.shifts.filter { $0.value == 2 }.keys)
        classes = all.map { ClassBox(id: "late-\($0.id.text)", value: $0.id.text, title: $0.name.text, isTicked: late.contains($0.id)) }
        // LS-10: the school decides, and knows what it does.
        let young = all.filter { late.contains($0.id) && [1, 5, 9, 11].contains($0.name.grade) }.map(\.name.text)
        warning = young.isEmpty ? nil : visit.tr("These grades should learn in the first shift: %@.", young.joined(separator: ", "))
    }
}
