import JournalCore

/// Every report, in the order in which the page of reports lists them.
enum JournalReports {
    static let all: [any SchoolReport.Type] = [
        ClassTeacherReport.self,
        SheetReport.self,
        SummaryReport.self,
        TeacherReport.self,
        AveragesReport.self,
        MovementReport.self,
        AttendanceReport.self,
        KeepingReport.self,
        ControlWorkSchedule.self,
        ExtracurricularReport.self,
    ]
}
