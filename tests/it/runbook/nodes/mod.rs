//! Which nodes a step upgrades, drains, cordons or leaves alone.

mod cordoned;
mod cri_o;
mod deadlines;
mod drains;
mod following;
mod left_behind;
mod pools;
mod too_new_workers;
