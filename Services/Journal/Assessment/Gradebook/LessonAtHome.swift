import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Which of a lesson's classes and pupils are at home on its day, and the lesson's link if it is remote.
struct LessonAtHome: Sendable {
    /// What the teacher's pages say about it.
    struct Shown: Encodable, Sendable, Equatable {
        let notices: [String]
        /// The form of the link; nil unless the lesson is remote.
        let remote: Remote?
    }

    struct Remote: Encodable, Sendable, Equatable {
        let link: String?
        let address: String
        let field: Field
        let isOpen: Bool
        let isKeypad: Bool
    }

    /// The class that each pupil has in this lesson.
    let classes: [UUID: UUID]
    /// What the day is for each pupil.
    let days: [UUID: LearningDay]
    /// Whether a class or a pupil takes part from home.
    let isRemote: Bool
    /// The period of each of the lesson's classes.
    private let periods: [HomePeriod?]
    private let link: String?

    init(
        _ key: LessonKey, _ slot: SchoolTimetable.Slot, _ pupils: [ChildRecord], _ timetable: SchoolTimetable, in tx: borrowing Transaction
    ) throws {
        let ofMembers: [UUID] = key.isMeeting ? Set(pupils.filter { $0.schoolID == timetable.school }.compactMap(\.classID)).sorted() : []
        let own: [UUID] = ofMembers.isEmpty ? slot.part?.classIDs ?? [key.classID] : ofMembers
        let classes: [UUID: UUID] = pupils.reduce(into: [:]) { found, pupil in
            found[pupil.id] = own.first { $0 == pupil.classID } ?? key.classID
        }
        let days: [UUID: LearningDay] = classes.reduce(into: [:]) { found, pupil in
            found[pupil.key] = timetable.schoolDays.learningDay(key.day, of: pupil.value, pupil: pupil.key)
        }
        let ofClasses: [LearningDay] = own.map { timetable.schoolDays.learningDay(key.day, of: $0) }
        let isRemote: Bool = (ofClasses + days.values).contains { $0.lessons == .remote }
        (self.classes, self.days, self.isRemote) = (classes, days, isRemote)
        periods = ofClasses.map(\.namedPeriod)
        link = isRemote ? try LessonLink.of([key.lessonID], in: tx)[key.lessonID]?.address(for: slot) : nil
    }

    /// The period that all of the lesson's classes have.
    var commonPeriod: HomePeriod? { Set(periods).count == 1 ? periods[0] : nil }

    /// Returns why a pupil is at home, unless that holds for the whole lesson.
    func words(about pupil: UUID, _ visit: Visit) -> String? {
        guard let period = days[pupil]?.namedPeriod, period != commonPeriod else { return nil }
        guard days[pupil]?.hasOwnLessons != true else { return nil }
        let last: String = visit.format.date(period.last, thisYear: visit.today.year)
        return period.kind == .remote ? visit.tr("learns remotely through %@", last) : visit.tr("at home by order through %@", last)
    }

    /// Returns the cells as they will stand in the register, where ``HomeReasons`` adds the reason to a plain «н».
    func asStored(_ cells: [UUID: CellEntry]) -> [UUID: CellEntry] {
        cells.reduce(into: [:]) { stored, cell in
            let isExplained: Bool = cell.value.attendance == .absent && cell.value.reason == nil && days[cell.key]?.explainsAbsence == true
            stored[cell.key] = isExplained ? cell.value.attending(.excused, .valid) : cell.value
        }
    }

    /// Returns the notices and the form of the link; nil for an ordinary lesson.
    func shown(linkAt address: String, isKeypad: Bool, _ form: FormRenderer) -> Shown? {
        let visit: Visit = form.visit
        var notices: [String] = commonPeriod.map { [AtHomeWords.sentence($0, visit)] } ?? []
        if isRemote { notices.append(visit.tr("In a remote lesson «н» means that the pupil took no part.")) }
        if commonPeriod?.kind == .mayStayHome { notices.append(visit.tr("On this day «н» gets a valid reason by itself.")) }
        let remote: Remote = Remote(
            link: link, address: address, field: form.field(LessonLinkForm.link, link), isOpen: form.typed != nil, isKeypad: isKeypad)
        return notices.isEmpty ? nil : Shown(notices: notices, remote: isRemote ? remote : nil)
    }
}
