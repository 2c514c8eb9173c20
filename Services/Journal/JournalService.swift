import ArgumentParser
import Directory
import Events
import Files
import Foundation
import JournalCore
import JournalCourses
import JournalSupplementary
import Lists
import Messaging
import Postgres
import Service
import ServiceLifecycle
import Web

/// Lessons: when they are, what was done in them, who was there and how he did.
///
/// Hears of people from Identity; serves the family's diary and the teacher's gradebook; tells everyone of lessons, marks, absences,
/// remarks and comments.
@main struct JournalService: SchoolService {
    static let name = "journal"
    static let bundle = Bundle.module
    static let borrowedMigrations = [AttachedFile.migrations, ListTables.migrations]

    static func main() async {
        // By default glibc keeps freed blocks of up to 32 MB in each thread's arena, and a class's uploads would fill them all.
        LargeBlocks.returnWhenFreed()
        await run()
    }

    static func hearings(_ parts: Parts) -> [Hearing] { [
        DirectoryParts.hearing(
            queue: "journal.directory", placed: { try placed($0, at: Date(), in: $1, $2) },
            daysChanged: { try WhenSchoolDaysChange.react(at: $0, Date(), in: $1, $2) },
            rightsChanged: { people, tx, outbox in try WhenWritersRightsChange.react(to: people, in: tx, outbox) }),
        arrivals, WhenPupilIsTransferred.hearing, WhatIsKept.hearing,
        WhenSomebodyPasses.hearing { try ExitAlarms.react(toPassagesOf: $0, at: Date(), in: $1, $2) },
        MealCutOff.hearing, NoteMeals.hearing, CalendarLink.hearing,
        WhenCertificateChanges.hearing, WhenLedgerAnswers.hearing, WhenOrderChanges.hearing, WhenYearChanges.hearing,
        WhenTripPlaceChanges.hearing, WhenGatesChange.hearing, PublishBusyTimes.hearing, WhenSomebodyBuys.hearing, ListedPhones.hearing,
    ] }

    static func placed(_ placed: DirectoryParts.Placed, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try FollowCurricula.react(to: placed.pupils, at: now, in: tx, outbox)
        try WhenPlacesChange.react(to: placed, at: now, in: tx, outbox)
        try RepublishHomePeriods.react(toClasses: placed.classes, at: now, in: tx, outbox)
        try SuspendSignUps.react(to: placed.pupils, at: now, in: tx)
        try WhenPupilLeaves.react(to: placed.pupils, at: now, in: tx, outbox)
        try ReportPresence.react(to: placed.pupils, at: now, in: tx)
        try PublishAverages.recount(placed.pupils, in: tx)
        try PublishSubmissions.check(pupils: placed.pupils, in: tx)
    }

    /// Lines of lists wait for their pupil: here he comes, and his birthday with him.
    static let arrivals = Hearing(
        queue: "journal.pupils",
        [
            .each(PupilChanged.self) { received, tx, outbox in
                let pupil = received.event
                guard !pupil.ended, let number = pupil.rosterNumber, let schoolClass = pupil.classID else { return }
                let listed = ListedPupil(id: pupil.personID, school: pupil.schoolID, schoolClass: schoolClass)
                _ = try WaitingLines.apply(
                    school: pupil.schoolID, arrived: (number, listed), at: Date(), in: tx, outbox: outbox)
            },
            .batch(PersonChanged.self) { received, tx, _ in try Birthdays.remember(received, in: tx) }.needing(revision: 2),
            .each(SchoolChanged.self) { heard, tx, _ in try Letterheads.remember(heard, in: tx) }.needing(revision: 3),
        ])

    static func routes(_ parts: Parts) -> RouteBook {
        let routes: JournalRoutes = JournalRoutes(
            database: parts.database, outbox: parts.outbox, pages: parts.pages, publicAddress: parts.publicAddress)
        return warning(.director, in: routes.book, parts)
    }

    static let republications = JournalStates.all

    static func checks(_ parts: Parts) -> [ReadinessCheck] {
        [ReadinessCheck("exiftool", isVital: false, isLocal: true) { try await ExifTool.version() }]
    }

    static func work(_ parts: Parts) -> [any ServiceLifecycle.Service] {
        let context = JobContext(parts)
        return [
            HourlyRound(context: context), DiscrepancyRound(context: context), TypedCertificateRound(context: context),
            SweepSubmittedFiles(context: context), PublishSubmissions(context: context),
            ArchiveRound(context: context, pages: parts.pages), StandingRound(context: context), PublishAverages(context: context),
            ComposerRound(context: context), ReportPresence(context: context), CountAttendance(context: context),
            SumMarks(context: context), WarnOfTermRisks(context: context), ReminderRound(context: context),
            PublishYearResults(context: context), CloseOldYears(context: context), CourseRound(context: context),
            ExportRound(context: context), ContractRound(context: context), DeleteOldLists(context: context),
        ]
    }

    static let commands: [any AsyncParsableCommand.Type] = [
        ImportBellsCommand.self, ImportTermsCommand.self, ImportCalendarCommand.self, ImportTimetableCommand.self, ImportXHSTTCommand.self,
        ImportLessonsCommand.self, ImportMarksCommand.self, ImportAbsencesCommand.self, ImportRemarksCommand.self,
        ImportResultsCommand.self, CopyYearCommand.self,
    ]
}
