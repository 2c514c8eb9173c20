import Synchronization
import Tables

/// How far composing has come.
struct ComposerProgress: Sendable {
    let processorSeconds: Double
    /// The best timetable so far; nil until a lesson has a place.
    let best: WeekPlacement?
}

/// The best timetable that the composer found. ``WeekCheck`` tells what it breaks.
struct Composition: Sendable {
    let placement: WeekPlacement
    /// The time of FET and of the search around it.
    let processorSeconds: Double
    /// The lessons that FET cannot take. They have their pinned or present place, or none.
    let setAside: [Int]
}

/// Composes a week's timetable by running FET under ever stricter limits, and keeps the result that the check likes best.
struct TimetableComposer: Sendable {
    private final class StopFlag: Sendable {
        let isSet: Atomic<Bool> = Atomic(false)
    }

    let program: FETProgram
    var seed: UInt64
    var processorSeconds: Int = 60
    /// Whether moving few lessons matters more than the convenience of pupils and teachers, as it does in mid-year.
    var keepsPresent: Bool = false

    /// Composes until nothing improves or the time is used up. If the task is cancelled, FET is killed and the best so far is returned.
    ///
    /// - Parameters:
    ///   - earlier: a timetable to go on from, such as the best of an interrupted run.
    ///   - report: is called about once a second.
    /// - Throws: ``FETProgram/Failure`` if FET cannot run.
    func compose(
        _ week: SchoolWeek, from earlier: WeekPlacement? = nil, report: (ComposerProgress) async -> Void = { _ in }
    ) async throws -> Composition {
        let stop: StopFlag = StopFlag()
        let (reports, reporter) = AsyncStream.makeStream(of: ComposerProgress.self, bufferingPolicy: .bufferingNewest(1))
        async let composition: Composition = withTaskCancellationHandler {
            try await BackgroundThread.run {
                defer { reporter.finish() }
                let trials: ComposerTrials = ComposerTrials(
                    week, self, isStopped: { stop.isSet.load(ordering: .relaxed) }, report: { reporter.yield($0) })
                try ComposerSearch(trials).run(from: earlier)
                return Composition(placement: trials.best.placement, processorSeconds: trials.used, setAside: trials.activities.setAside)
            }
        } onCancel: {
            stop.isSet.store(true, ordering: .relaxed)
        }
        for await progress in reports { await report(progress) }
        return try await composition
    }
}
