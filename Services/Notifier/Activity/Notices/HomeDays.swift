import Events
import Foundation
import Kernel
import Web

/// The days of a period at home that concern one child (HM-1). It is stored as JSON, so a new field must be optional.
struct HomeDays: Sendable, Hashable, Codable {
    let kind: HomePeriodKind
    let first: Day
    let last: Day
    var reason: String?
    /// The shift to whose days it is limited, where the child has school days of another shift in between.
    var shift: Int?
    /// True for a suspension of the class of a pupil whose individual lessons at home go on; else nil.
    var sparesOwnLessons: Bool?

    /// The reason of holidays where it is only their name, such as «Дополнительные каникулы».
    var ownName: String? { kind == .holidays && reason?.lowercased().contains("каникулы") == true ? reason : nil }
}

/// What has become of a child's days at home (HM-5). It is stored as JSON, so a new field must be optional.
struct HomeDaysNews: Sendable, Hashable, Codable {
    enum Change: String, Sendable, Codable {
        case entered, prolonged, shortened, withdrawn
        /// An order has taken the child out of the class that stays at home.
        case left
    }

    let change: Change
    /// The days as they are now; for days that no longer hold, as they were.
    let days: HomeDays
    /// Whether it changes the next school morning, so that its alert does not wait through quiet hours.
    let isPressing: Bool
    /// When the days that it changes were first announced, in seconds since 1970; nil if every reader counts as knowing them.
    var announcedAt: TimeInterval?

    /// Whether it takes days back, which no calendar shows.
    var isCorrection: Bool { change != .entered && change != .prolonged }
}

extension Notice {
    var homeDaysNews: HomeDaysNews? { if case .homeDays(let news) = facts { news } else { nil } }
}

/// Days at home in words, with dates and never «tomorrow», because they may be read on another day.
extension Words {
    /// «уроки отменены 23–27 ноября».
    func headline(_ home: HomeDays) -> String {
        let days: String = dates(of: home)
        return switch home.kind {
        case .holidays: tr("holidays on %@", days)
        case .suspended where home.sparesOwnLessons == true: tr("lessons with the class are cancelled on %@", days)
        case .suspended: tr("lessons are cancelled on %@", days)
        case .remote: tr("remote lessons on %@", days)
        case .mayStayHome: tr("staying at home is allowed on %@", days)
        case .taughtAtHome: tr("taught at home on %@", days)
        }
    }

    /// «23–27 ноября уроки отменены, приходить не нужно. Причина: карантин».
    func line(_ home: HomeDays) -> String {
        let days: String = dates(of: home)
        let what: String =
            switch home.kind {
            case .holidays: home.ownName.flatMap { language == .russian ? "\($0.asSentence) \(days)" : nil } ?? tr("Holidays on %@", days)
            case .suspended where home.sparesOwnLessons == true: headline(home).asSentence
            case .suspended: tr("Lessons are cancelled on %@: there is no need to come", days)
            case .remote: tr("Lessons are held remotely on %@: there is no need to come", days)
            case .mayStayHome: tr("On %@ parents decide whether to go to school: lessons are held, and an absence is excused", days)
            case .taughtAtHome: tr("Taught at home on %@", days)
            }
        return withDetails(what, of: home)
    }

    func headline(_ news: HomeDaysNews) -> String {
        news.change == .entered ? headline(news.days) : subjectInSentence(change(news))
    }

    func line(_ news: HomeDaysNews) -> String {
        switch news.change {
        case .entered: line(news.days)
        case .prolonged: withDetails(change(news), of: news.days)
        case .shortened, .withdrawn, .left: change(news)
        }
    }

    /// Returns what a day of a period is, to stand beside the child's name.
    func status(atHome kind: HomePeriodKind) -> String {
        switch kind {
        case .holidays: tr("on holiday")
        case .suspended: tr("lessons are cancelled")
        case .remote: tr("remote lessons")
        case .mayStayHome: tr("may stay at home")
        case .taughtAtHome: tr("is taught at home")
        }
    }

    /// The end of a period promises no lessons, because another period may suspend the same days.
    private func change(_ news: HomeDaysNews) -> String {
        let days: String = dates(of: news.days)
        let last: String = format.date(news.days.last)
        return switch (news.change, news.days.kind) {
        case (.entered, _): line(news.days)
        case (.prolonged, .holidays): tr("The holidays are extended through %@", last)
        case (.prolonged, .suspended): tr("Lessons are now cancelled through %@", last)
        case (.prolonged, .remote): tr("Remote lessons are extended through %@", last)
        case (.prolonged, .mayStayHome): tr("Children may now stay at home through %@", last)
        case (.prolonged, .taughtAtHome): tr("Teaching at home is extended through %@", last)
        case (.shortened, .holidays): tr("The holidays end early: their last day is %@", last)
        case (.shortened, .suspended): tr("The suspension of lessons ends early: its last day is %@", last)
        case (.shortened, .remote): tr("Remote lessons end early: their last day is %@", last)
        case (.shortened, .mayStayHome): tr("Staying at home is allowed only through %@", last)
        case (.shortened, .taughtAtHome): tr("Teaching at home ends early: its last day is %@", last)
        case (.withdrawn, .holidays): tr("The holidays of %@ are called off", days)
        case (.withdrawn, .suspended): tr("The suspension of lessons on %@ is lifted", days)
        case (.withdrawn, .remote): tr("The switch to remote lessons on %@ is cancelled", days)
        case (.withdrawn, .mayStayHome): tr("Permission to stay at home on %@ is withdrawn", days)
        case (.withdrawn, .taughtAtHome): tr("Teaching at home on %@ is called off", days)
        case (.left, _): tr("The class has changed, so the notice «%@» no longer applies", headline(news.days))
        }
    }

    private func withDetails(_ what: String, of home: HomeDays) -> String {
        let shift: String? = home.shift.map { tr("Only on the days of shift %@", $0) }
        let reason: String? = home.reason.flatMap { $0.isEmpty || home.ownName != nil ? nil : tr("The reason: %@", subjectInSentence($0)) }
        let own: String? = home.sparesOwnLessons == true ? tr("Individual lessons go on") : nil
        return [what, own, shift, reason].compactMap(\.self).joined(separator: ". ")
    }

    private func dates(of home: HomeDays) -> String {
        format.days(home.first, home.last)
    }
}
