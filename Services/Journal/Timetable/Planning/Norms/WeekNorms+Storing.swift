import Foundation
import Postgres

extension WeekNorms {
    /// Reads a school's norms; the defaults if it has changed none.
    static func of(school: UUID, in tx: borrowing Transaction) throws -> WeekNorms {
        let stored: [WeekNorms] = try tx.records(
            """
            select limits, points, last_grade_with_sport_day, earliest_start, latest_end, light_weekdays, light_day_percent, hard_points,
                first_hard_lesson, last_hard_lesson, full_post, travel_minutes, puts_teachers_first
            from timetable_norms where school_id = \(school)
            """
        ) { row in
            try WeekNorms(
                ownLimits: row["limits", as: JSON<[Int: Limits]>.self].value,
                ownPoints: row["points", as: JSON<[String: [Int: Int]]>.self].value,
                lastGradeWithSportDay: row["last_grade_with_sport_day"], earliestStart: row["earliest_start"], latestEnd: row["latest_end"],
                lightWeekdays: row["light_weekdays"], lightDayPercent: row["light_day_percent"], hardPoints: row["hard_points"],
                firstHardLesson: row["first_hard_lesson"], lastHardLesson: row["last_hard_lesson"], fullPost: row["full_post"],
                travelMinutes: row["travel_minutes"], putsTeachersFirst: row["puts_teachers_first"])
        }
        return stored.first ?? WeekNorms()
    }

    /// Replaces a school's norms. The caller holds the timetable's lock.
    func store(school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from timetable_norms where school_id = \(school)")
        guard self != WeekNorms() else { return }
        try tx.execute(
            """
            insert into timetable_norms (school_id, limits, points, last_grade_with_sport_day, earliest_start, latest_end, light_weekdays,
                light_day_percent, hard_points, first_hard_lesson, last_hard_lesson, full_post, travel_minutes, puts_teachers_first)
            values (\(school), \(JSON(ownLimits)), \(JSON(ownPoints)), \(lastGradeWithSportDay), \(earliestStart), \(latestEnd),
                \(lightWeekdays)::integer[], \(lightDayPercent), \(hardPoints), \(firstHardLesson), \(lastHardLesson), \(fullPost),
                \(travelMinutes), \(putsTeachersFirst))
            """)
    }
}
