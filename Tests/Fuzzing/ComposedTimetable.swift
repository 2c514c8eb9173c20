/// Stands in for Journal's, which needs a database. No parser makes one.
typealias ComposedTimetable = Never
