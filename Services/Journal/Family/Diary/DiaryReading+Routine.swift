import Directory
import Events
import Foundation
import Kernel
import Web

extension DiaryReading {
    /// Whether the school that the pupil attends on a day keeps its marks and homework in another system (BS-2).
    func hidesMarks(on day: Day) -> Bool { childDays.outside.contains(places?.place(on: day).schoolID ?? child.schoolID) }

    /// Returns a day's rows, without what the gradebook has written in them if that day's school hides it.
    func shown(_ rows: [DiaryPage.Row], on day: Day) -> [DiaryPage.Row] {
        guard hidesMarks(on: day) else { return rows }
        return rows.map { row in
            DiaryPage.Row(
                number: row.number, subject: row.subject, homework: "", due: [], topic: nil, mark: nil, others: [], absence: row.absence,
                absenceSign: row.absenceSign, isNow: row.isNow, rowID: row.rowID, change: row.change, link: row.link, hours: row.hours,
                bellsAndClass: row.bellsAndClass, isQuiet: row.isQuiet)
        }
    }

    /// Returns the caption of a school day of a class without a timetable; nil for any other day (BS-3).
    func routineWords(on day: Day, _ visit: Visit) -> String? {
        guard let classID = places?.place(on: day).classID, let timetable = timetables[classID],
            let words = timetable.routineWords(childDays.learningDay(day), on: day, visit)
        else { return nil }
        return hidesMarks(on: day) ? words : "\(words). \(visit.tr("There is no timetable yet"))"
    }
}
