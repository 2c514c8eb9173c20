import Directory
import Events
import Web

extension LearningDay {
    /// Whether a period at home or the cancelling of all lessons keeps the pupils away, whatever the timetable says.
    ///
    /// It is false on a day on which parents decide, since whoever comes has his lessons at school.
    var isAtHome: Bool {
        switch lessons {
        case .cancelled, .remote, .atHome: true
        case .noSchoolDay: homePeriod?.kind == .holidays
        case .atSchool: false
        }
    }
}

extension Visit {
    /// Returns why a pupil is not expected at school on a school day; nil on an ordinary school day and on a day off.
    func reasonToStayHome(on day: LearningDay) -> String? {
        switch day.lessons {
        case .noSchoolDay: nil
        case .cancelled: tr("lessons are cancelled")
        case .remote: tr("lessons are remote")
        case .atHome: tr("learning at home")
        case .atSchool: day.isExpectedAtSchool ? nil : tr("may stay at home")
        }
    }
}
